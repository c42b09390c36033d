package dev.dedalus.library;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.sim.NetworkListener;
import dev.dedalus.history.Operation;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.function.Consumer;

/** Reports the replies that a shard sends to requests for the keys of other shards. */
final class ForeignReplies implements NetworkListener {
  private static final int KEY_COLUMN = 2;

  private final Shard shard;
  private final List<Operation> requests;
  private final Consumer<Message> receiver;

  /**
   * Creates the listener of a shard.
   *
   * @param requests a live view of all requests
   */
  ForeignReplies(Shard shard, List<Operation> requests, Consumer<Message> receiver) {
    this.shard = shard;
    this.requests = requests;
    this.receiver = receiver;
  }

  @Override
  public void stepped(PhysicalNode node, List<Fact> arrivals, List<Message> sends) {
    sends.stream().filter(this::isForeign).forEach(receiver);
  }

  private boolean isForeign(Message reply) {
    return requests.stream()
        .anyMatch(request ->
            request.client().equals(reply.location())
                && request.columns().getFirst().equals(reply.row().get(0))
                && !shard.owns(request.columns().get(KEY_COLUMN)));
  }

  @Override
  public void lost(Message message) {}
}
