package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.FlushPass;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.router.service.ServiceSink;
import dev.dedalus.router.service.WaitingRequests;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.value.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class WaitingRequestsTest {
  private final Placement placement =
      Placement.asWritten(
          Checker.check(
                  Parser.parse(
                          "p",
"""
program p;
request take() -> taken, otherwise empty waits;
reply taken();
reply empty();
service s {
  table jobs(n: int) init (1);
  delete jobs{} :+ take{}.
  taken{} :~ take{}, jobs{}.
}
""")
                      .program()
                      .orElseThrow(),
                  Map.of())
              .program()
              .orElseThrow());

  @Test
  void aWaiterWhoseAttemptHasTimedOutIsNeverToldThatItWasNotSent() {
    ShardedTracker router = new ShardedTracker(placement, RouterLimits.standard());
    RequestTracker tracker = router.tracker;
    SessionNumbers numbers = new SessionNumbers(0, 1, new SplittableRandom(1));
    RouterLinks alone =
        new RouterLinks() {
          @Override
          public void send(int other, Relation relation, Row row) {
            throw new AssertionError(row);
          }

          @Override
          public RouterChannels.State watch(int other) {
            return RouterChannels.State.DOWN;
          }
        };
    RequestSink sink =
        new RoutingRequestSink(
            tracker,
            numbers,
            new RequestForwarder(0, tracker, router.replies, alone, RouterLimits.standard()));
    ServiceSink service =
        new ServiceSink(
            placement,
            sink,
            tracker,
            numbers,
            new FakeNodeLinks((_, _, _) -> {}, _ -> true),
            SampleProgram.unlimitedCredit(),
            new FlushPass(_ -> {}));
    WaitingRequests waiting = service.waiting();
    waiting.submit(
        Optional.of(ShardedTracker.CLIENT),
        router.entry("take"),
        new Submission(7, 7, new WireInput(new byte[0], 0, 0), 500, router.requester),
        60_000);
    router.advance(1_000);
    assertEquals(List.of(), router.ended);
    tracker.stop();
    waiting.drain();
    service.advance();
    assertEquals(List.of("7 TIME_OUT"), router.ended);
  }
}
