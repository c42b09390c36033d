package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimerWorkTest {
  private static final String AT_ONCE = "got@c(id) :~ get(c, id).";
  private static final String ON_TIMER =
      """
      table open(c: client, id: int) until tick();
      open(c, id) :- get(c, id).
      got@c(id)   :~ tick(), open(c, id).
      """;

  @Test
  void aTimerTakesAShareOfTheCoreThatFallsWithItsPeriod() {
    double free = micros(AT_ONCE, "10s", 1);
    double share = 1 - free / micros(AT_ONCE, "2ms", 1000);
    assertTrue(share > 0.1);
    assertEquals(share / 2, 1 - free / micros(AT_ONCE, "4ms", 1000), 1e-9);
    assertEquals(free, micros(AT_ONCE, "10s", 1000));
  }

  @Test
  void theSimulationsOwnFiringsAreNotCharged() {
    assertEquals(micros(ON_TIMER, "10s", 1), micros(ON_TIMER, "10s", 1000), 0.02);
  }

  @Test
  void aScanOfAGrowingTableDoesNotHideTheWorkOfRequests() {
    String rules =
        "table all(c: client, id: int); all(c, id) :- get(c, id). got@c(id) :~ get(c, id), id % 2 == 0.";
    String scan = " beat@p(id * 100 + n) :~ tick(), all(_, id), n in 1..50, sink(p).";
    assertEquals(micros(rules, "10s", 1), micros(rules + scan, "10s", 1), 0.02);
  }

  @Test
  void theProfileSeparatesRequestsFromSeconds() {
    Measurement measured = measure(AT_ONCE, "250ms", 3);
    assertEquals(12, measured.messagesPerSecond("server", "beat"), 1e-9);
    assertEquals(12, measured.derivedPerSecond("sink", "r1"), 1e-9);
    assertEquals(0, measured.messages("server", "beat"));
    assertEquals(0, measured.messagesPerSecond("server", "got"));
    assertEquals(1, measured.messages("server", "got"));
  }

  @Test
  void timersLeaveATenthOfTheCore() {
    assertEquals(10 * micros(AT_ONCE, "10s", 1), micros(AT_ONCE, "1ms", 5000), 1e-9);
  }

  @Test
  void onlyEightPeriodsAreMeasured() {
    String timers =
        IntStream.rangeClosed(1, 9)
            .mapToObj(n -> "timer t%d every %dms; beat@p(0) :~ t%d(), sink(p).".formatted(n, n, n))
            .collect(Collectors.joining(" "));
    assertEquals(8, measure(AT_ONCE + " " + timers, "1s", 1).timers().getLast().periodMillis());
  }

  private static double micros(String rules, String period, int messages) {
    return Loads.of(measure(rules, period, messages), MachineProfile.SHIPPED)
        .part("server")
        .instanceMicros();
  }

  private static Measurement measure(String rules, String period, int messages) {
    String text =
        """
        program beating;
        request get(id: int) -> got;
        reply got(id: int);
        channel beat(n: int);
        component sink { heard(n) :- beat(n). }
        component server { %s timer tick every %s; beat@p(n) :~ tick(), n in 1..%d, sink(p). }
        """
            .formatted(rules, period, messages);
    return Meter.measure(Parsed.program(text), new Traffic(List.of(new Traffic.Kind("get", 1, 0))));
  }
}
