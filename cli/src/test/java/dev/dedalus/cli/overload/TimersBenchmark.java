package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.load.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** 100,000 timers are due at once, while other clients write. */
class TimersBenchmark {
  private static final int TIMERS = 100_000;

  @Test
  void allFireOnceAndNoRequestWaitsOverASecond() throws IOException {
    Deployment.test(
        BackgroundOverloadIT.POST,
        service -> {
          Pod leader = service.leader();
          long due = System.currentTimeMillis() + 15_000;
          for (int from = 0; from < TIMERS; from += 5_000) {
            service
                .ask(Request.of("schedule", "by", "test", "from", from, "due", due))
                .require("done");
          }
          assertEquals(0, BackgroundOverloadIT.total(service));
          try (Load others =
              new Load(
                  2, 0, (_, _) -> service.ask(Request.of("touch", "by", "a")).require("done"))) {
            service.await(
                "the timers",
                Duration.ofMinutes(3),
                () -> {
                  assertEquals(List.of(leader), service.leaders());
                  return BackgroundOverloadIT.total(service) >= TIMERS;
                });
            Load.Waits waits = others.takeWaits();
            System.err.printf(
                "all fired and sent their message within %d ms; %s%n",
                System.currentTimeMillis() - due, waits);
            assertTrue(waits.longestWaitMillis() <= 1_000, waits::toString);
          }
          BackgroundOverloadIT.awaitTotal(service, TIMERS);
          assertEquals(
              TIMERS, service.ask(Request.of("keys", "below", TIMERS)).field("rows").size());
        });
  }
}
