package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A request that is too heavy fails alone. {@link HeavyRequestBenchmark} measures its cost to
 * others.
 */
@Tag("slow-overload-cases")
class HeavyRequestIT {
  private static final String FAN_OUT =
      """
      // allow DED-0904: rows are kept
      program fan;
      request post(by: string, body: string, followers: int in 1..20000) sharded by by -> done;
      reply done();
      channel note(by: string, n: int, body: string) sharded by by;
      service hub survives 1 {
        table latest(by: string, n: int) key (by) sharded by by;
        note{by, n, body} :~ post{by, body, followers}, n in 1..followers.
        latest{by, n} :+ note{by, n}.
        done{} :~ post{}.
      }
      """;

  @Test
  void largeRangesAndSlowJoinsFailAlone() throws IOException {
    Deployment.test(
        Seats.manifest(),
        service -> {
          Seats.fill(service);
          List<Pod> leaders = List.of(service.leader());
          try (Clients others = Seats.ordinaryClients(service, 2)) {
            for (Request heavy : Seats.TOO_HEAVY) {
              requireFailed(service.ask(heavy));
              others.await(10);
              assertEquals(leaders, service.leaders(), "the leader after " + heavy.name());
            }
          }
          assertEquals(0, service.failedSteps());
          service.restart(service.nodes());
          service.askUntilServed(Seats.MARK);
          assertEquals(
              1,
              service
                  .askUntilServed(Request.of("first_free", "show", "s", "upto", 5))
                  .field("n")
                  .asInt());
        });
  }

  @Test
  void repeatedFailuresCauseNoErrorInAnyShard() throws IOException {
    Deployment.test(
        Seats.manifest().withShards(4),
        service -> {
          List<Request> reads =
              Stream.of("s", "a", "b", "c", "d", "e", "f", "g")
                  .map(show -> Request.of("has", "show", show))
                  .toList();
          reads.forEach(service::askUntilServed);
          try (Clients others =
              new Clients(service, reads.size(), i -> reads.get(i % reads.size()), "counted")) {
            for (Request heavy :
                List.of(
                    Seats.OPEN_TOO_MANY.withNewKey(),
                    Seats.OPEN_TOO_MANY,
                    Seats.TOO_HEAVY.get(1))) {
              for (int i = 0; i < 3; i++) {
                service.ask(heavy).require("500");
              }
              others.await(100);
            }
          }
          assertEquals(0, service.failedSteps());
        });
  }

  @Test
  void theLeaderCanLoseItsDiskAfterAFailedCommand() throws IOException {
    Deployment.test(
        Seats.manifest(),
        service -> {
          service.askUntilServed(Seats.MARK);
          Pod follower = service.follower();
          follower.kill();
          requireFailed(service.ask(Seats.OPEN_TOO_MANY));
          service.restart(List.of(follower));
          Pod leader = service.leader();
          requireFailed(service.ask(Seats.OPEN_TOO_MANY));
          service.loseDisk(leader);
          assertEquals(1, service.askUntilServed(Seats.HAS).field("n").asInt());
          service.restart(List.of(leader));
          service.askUntilServed(Seats.MARK);
        });
  }

  /** The messages share their body in the heap, but would need 10 GB in the WAL. */
  @Test
  void aFanOutOfALargeValueFailsAlone() throws IOException {
    Deployment.test(
        Manifest.inline("fan", FAN_OUT),
        service -> {
          Request small = Request.of("post", "by", "a", "body", "b", "followers", 10);
          service.askUntilServed(small).require("done");
          String body = "b".repeat(500_000);
          requireFailed(
              service.ask(Request.of("post", "by", "b", "body", body, "followers", 20_000)));
          service.askUntilServed(small).require("done");
          assertEquals(0, service.failedSteps());
        });
  }

  private static void requireFailed(Response response) {
    JsonNode problem = response.require("500").json();
    assertEquals("urn:dedalus:problem:failed", problem.path("type").asText());
    assertTrue(
        problem.path("detail").asText().matches("(?s).*rule \\d+.*"),
        "no rule's position in " + problem);
  }
}
