package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Messages of library revision 5, which has no flow control, stall at the quota of a default pod.
 * {@code StalledMessagesIT} repairs such a stall.
 */
@Tag("slow-overload-cases")
class Revision5OverloadIT {
  private static final int FIRST_USER = 5_000;

  /** Enough for the routers to have tried every route again, many times. */
  private static final int REFUSALS = 200;

  @Test
  void aLoopStallsAndReadsContinueAlsoAfterARestart() throws IOException {
    Deployment.test(
        Manifest.stored("gossip-5-sharded"),
        service -> {
          List<Integer> users = IntStream.range(FIRST_USER, FIRST_USER + 20).boxed().toList();
          for (int user : users) {
            service.askUntilServed(Request.of("link", "user", user, "others", users));
          }
          service.askUntilServed(Request.of("start", "user", FIRST_USER).withNewKey());
          awaitStall(service);
          Request seen = Request.of("seen", "user", FIRST_USER);
          int heard = service.askUntilServed(seen).field("n").asInt();
          assertTrue(heard > 0);

          service.restart(service.pods());
          awaitStall(service);
          assertTrue(service.askUntilServed(seen).field("n").asInt() >= heard);
        });
  }

  /**
   * Each post sends 20,000 notes. The posts are all in the log at once, and their notes would need
   * several times the heap.
   */
  @Test
  void entriesThatAreAlreadyInTheLogDoNotOvershoot() throws IOException {
    Deployment.test(
        Manifest.stored("fan-5"),
        service -> {
          service.askUntilServed(Request.of("publish", "by", "test", "posts", 1_000).withNewKey());
          awaitStall(service);
          service.askUntilServed(Request.of("count", "by", "test")).require("counted");
        });
  }

  private static void awaitStall(Deployment service) {
    service.await("a full node", Duration.ofMinutes(4), () -> service.fullness() > 0.98);
    double before = refusals(service);
    service.await("refusals", Duration.ofMinutes(2), () -> refusals(service) >= before + REFUSALS);
    assertTrue(service.fullness() < 1.1, () -> "fullness " + service.fullness());
    assertEquals(0, service.failedSteps());
    assertEquals(0, service.router().metrics().sum("dedalus_dead_letters"));
  }

  private static double refusals(Deployment service) {
    return service.nodes().stream()
        .mapToDouble(node -> node.metrics().sum("dedalus_requests_deferred_total"))
        .sum();
  }
}
