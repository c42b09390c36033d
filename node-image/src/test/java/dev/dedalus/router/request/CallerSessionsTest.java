package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CallerSessionsTest {
  private static final String CALLER = "serviceaccount:shop/web";

  /** Programs store these sessions, so a change would execute retries a second time. */
  @Test
  void derivationIsTheDocumentedOne() {
    assertEquals(
        new ClientValue(0x635d06efc35a3c92L, 0x4d36cf1e1860375bL),
        SessionNumbers.ofCaller(CALLER, SessionNumbers.ofIdempotencyKey("order-1")));
    assertEquals(
        new ClientValue(0x83241e44c0937772L, 0xb3050eec878441a3L),
        SessionNumbers.ofCaller(CALLER, new ClientValue(0x8300000000000001L, 2)));
  }

  @Test
  void routerHoldsSessionsForALimitedNumberOfCallers() {
    List<Value> seen = new ArrayList<>();
    RouterLimits limits = RouterLimits.standard();
    RequestTracker tracker =
        new RequestTracker(
            SampleProgram.entries(),
            SampleProgram.placement(),
            new FakeNodeLinks((_, _, row) -> seen.add(row.get(0)), _ -> true),
            SampleProgram.unlimitedCredit(),
            limits,
            0);
    RequestSink sink =
        new RoutingRequestSink(
            tracker,
            new SessionNumbers(0, 1, new SplittableRandom(1)),
            new RequestForwarder(
                0, tracker, SampleProgram.replies(), new FakeRouterLinks(), limits));
    RequestType note = SampleProgram.entry("note");
    int callers = RoutingRequestSink.CALLERS_MAX + 10;
    for (int i = 0; i < callers; i++) {
      for (String caller : List.of("caller-" + i, CALLER)) {
        sink.submitFor(caller, note, SampleProgram.fields("note", Value.of("x")), 1, (_, _) -> {});
      }
    }
    assertEquals(callers + 1, Set.copyOf(seen).size());
    assertEquals(RoutingRequestSink.CALLERS_MAX + 1, tracker.sessions());
  }
}
