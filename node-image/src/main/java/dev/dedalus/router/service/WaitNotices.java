package dev.dedalus.router.service;

import dev.dedalus.courier.Columns;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.router.request.RouterLinks;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Tells the other routers that the wait of a command has ended, because its client may have
 * repeated it there. A lost notice delays that reply until the waiter's turn or deadline.
 */
public record WaitNotices(int self, int routers, RouterLinks links) {
  private static final int SESSION_BYTES = 2 * Long.BYTES;

  /** What all attempts and repetitions of a command share. */
  public record Command(ClientValue session, long id) {}

  /** Sends a notice to each other router that is not down. */
  public void send(Command command) {
    byte[] session =
        ByteBuffer.allocate(SESSION_BYTES)
            .putLong(command.session().high())
            .putLong(command.session().low())
            .array();
    Row notice =
        Row.of(
            Value.of(RouterRelations.WAIT_TICKET),
            Value.of(command.id()),
            Value.BytesValue.wrap(session));
    for (int other = 0; other < routers; other++) {
      if (other != self && links.watch(other) != RouterChannels.State.DOWN) {
        links.send(other, RouterRelations.ANSWER, notice);
      }
    }
  }

  /** Reads a row of {@link RouterRelations#ANSWER}, and returns empty if it is no notice. */
  public static Optional<Command> read(Row answer) throws MalformedFrameException {
    if (new Columns(answer.values()).number(0) != RouterRelations.WAIT_TICKET) {
      return Optional.empty();
    }
    ByteBuffer session = ByteBuffer.wrap(((Value.BytesValue) answer.get(2)).array());
    if (session.remaining() != SESSION_BYTES) {
      throw new MalformedFrameException("the notice of a wait names no session");
    }
    return Optional.of(
        new Command(
            new ClientValue(session.getLong(), session.getLong()),
            new Columns(answer.values()).number(1)));
  }
}
