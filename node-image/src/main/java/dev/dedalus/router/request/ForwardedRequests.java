package dev.dedalus.router.request;

import static dev.dedalus.router.request.RequestForwarder.number;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Low;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;

/** Serves the requests that other routers forward to this home router. Used by one thread. */
public final class ForwardedRequests {
  private final RequestTracker tracker;
  private final List<RequestType> entries;
  private final RouterLinks routers;

  public ForwardedRequests(RequestTracker tracker, List<RequestType> entries, RouterLinks routers) {
    this.tracker = tracker;
    this.entries = List.copyOf(entries);
    this.routers = routers;
  }

  /** Handles a request that another router forwarded to this home router. */
  public void requested(Row row) throws MalformedFrameException {
    long ticket = number(row, 0);
    long asker = number(row, 1);
    long entryNumber = number(row, 3);
    if (entryNumber < 0 || entryNumber >= entries.size()) {
      throw new MalformedFrameException("request " + entryNumber + " does not exist");
    }
    RequestType entry = entries.get((int) entryNumber);
    WireInput fields = RequestForwarder.checked(entry.rows().fields(), row.get(7));
    Requester requester = (id, answer) -> answer((int) asker, ticket, answer);
    tracker.submit(
        (ClientValue) row.get(2),
        entry,
        new Submission(
            number(row, 4),
            Low.fromRouter(number(row, 5), entry.storesAnswer()),
            fields,
            number(row, 6),
            requester));
  }

  /** Tells a router to send no further request, because this router is about to exit. */
  public void announceExit(int router) {
    routers.send(
        router,
        RouterRelations.ANSWER,
        Row.of(Value.of(RouterRelations.EXIT_TICKET), Value.of(0), Value.bytes("")));
  }

  private void answer(int asker, long ticket, Answer answer) {
    if (ticket == 0) {
      return;
    }
    if (answer instanceof Answer.Replied replied
        && replied.row().left() > RouterRelations.CONTENT_BYTES_MAX) {
      tracker.counters().errors(RefusalReason.REPLY_TOO_LARGE).increment();
      answer(asker, ticket, Answer.Refused.replyTooLarge(replied.reply().name()));
      return;
    }
    Row row =
        switch (answer) {
          case Answer.Replied replied ->
              Row.of(
                  Value.of(ticket),
                  Value.of(replied.reply().number()),
                  BytesValue.wrap(replied.row().copyRest()));
          case Answer.Refused refused ->
              Row.of(
                  Value.of(ticket),
                  Value.of(-refused.reason().number()),
                  Value.bytes(refused.reason().message(refused.detail())));
        };
    routers.send(asker, RouterRelations.ANSWER, row);
  }
}
