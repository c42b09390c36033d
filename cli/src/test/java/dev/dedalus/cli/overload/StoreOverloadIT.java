package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.ClientOptions;
import dev.dedalus.client.DedalusClient;
import dev.dedalus.load.Load;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code store} survives large batches, bursts, restarts under load and silent links. */
@Tag("slow-overload-cases")
class StoreOverloadIT {
  private static final Manifest STORE = Manifest.library("store");
  private static final Request GET = Request.of("get", "bucket", "b", "key", "k");
  private static final int BATCH_KEYS = 5_000;

  @Test
  void aBatchInABucketWithALongNameIsStoredOrRefused() throws IOException {
    Deployment.test(
        STORE,
        service -> {
          service.askUntilServed(put("k", "kept"));
          String bucket = "b".repeat(30_000);
          Response batch =
              service.ask(putAll(bucket, keys(0, 20_000))).require("stored", "400", "500", "507");
          service.askUntilServed(GET).require("found");
          service.restart(service.nodes());
          service.askUntilServed(GET).require("found");
          service
              .ask(Request.of("get", "bucket", bucket, "key", "0"))
              .require(batch.status() == 200 ? "found" : "absent", "400");
        });
  }

  @Test
  void aBatchThatRepeatsAKeyIsRefusedWithoutStallingOthers() throws IOException {
    Deployment.test(
        STORE,
        service -> {
          service.askUntilServed(put("k", "kept"));
          List<String> keys = keys(0, 55_000);
          try (Clients other = new Clients(service, 1, _ -> GET, "found")) {
            service.ask(putAll("c", keys)).require("stored");
            long valid = other.await(2).longestWaitMillis();
            service
                .ask(
                    batch("c", keys.stream().map(value -> List.of("k", value)).toList(), List.of()))
                .require("400");
            long repeated = other.await(2).longestWaitMillis();
            assertTrue(
                repeated < Math.max(10_000, 4 * valid),
                "another client waited " + repeated + " ms");
          }
        });
  }

  @Test
  void manyLargePutsAreStoredOrToldToRetry() throws IOException {
    Deployment.test(
        STORE,
        service -> {
          service.askUntilServed(GET);
          requireServedOrBusy(
              Burst.once(service, 500, i -> put("k", RequestGenerator.text(i, 1_000_000))));
          service.askUntilServed(GET).require("found");
        });
  }

  @Test
  void listingsThatSucceedAloneDoNotFailTogether() throws IOException {
    Deployment.test(
        STORE,
        service -> {
          service.askUntilServed(putAll("b", keys(0, 1000)));
          Request list =
              Request.of("list", "bucket", "b", "prefix", "", "after", "", "limit", 1000);
          for (int round = 0; round < 2; round++) {
            // Light requests let the steps grow.
            Burst.send(service, Burst.Style.BINARY, 500, Duration.ofSeconds(1), _ -> GET);
            requireServedOrBusy(Burst.once(service, 2000, _ -> list));
            assertEquals(0, service.failedSteps());
          }
        });
  }

  @Test
  void deletingMostKeysOfAFullStoreFreesHalfOfItsSpace() throws IOException {
    Deployment.test(
        STORE,
        service -> {
          service.askUntilServed(GET);
          int stored = 0;
          while (service
                  .ask(putAll("b", keys(stored, BATCH_KEYS)))
                  .require("stored", "507")
                  .status()
              == 200) {
            stored += BATCH_KEYS;
          }
          assertTrue(service.fullness() > 0.9, "refused after " + stored + " keys");
          for (int first = 0; first < stored / 10 * 9; first += BATCH_KEYS) {
            deleteAll(service, keys(first, BATCH_KEYS));
          }
          Load.complete(
              4,
              1200,
              (_, i) ->
                  service.askUntilServed(put("large-" + i, RequestGenerator.text(i, 100_000))));
        });
  }

  /** Unlike {@code delete}, a batch is not exempt from the quota. */
  private static void deleteAll(Deployment service, List<String> keys) {
    if (service.ask(batch("b", List.of(), keys)).require("stored", "507").status() == 507) {
      try (DedalusClient session =
          DedalusClient.connect(service.address(), ClientOptions.newSession())) {
        Load.complete(
            500,
            keys.size(),
            (_, i) -> session.send("delete", Value.of("b"), Value.of(keys.get(i))).join());
      }
    }
  }

  @Test
  void aFollowerCatchesUpWhileClientsWriteLargeValues() throws IOException {
    Deployment.test(
        STORE,
        service -> {
          service.askUntilServed(GET);
          try (Clients writers =
              new Clients(
                  service,
                  16,
                  i -> put("k" + i % 100, RequestGenerator.text(i, 300_000)),
                  "stored",
                  "429")) {
            writers.await(200);
            Pod follower = service.follower();
            follower.kill();
            writers.await(200);
            follower.start();
            service.await(
                "the follower to catch up",
                Duration.ofMinutes(1),
                () -> follower.readiness().ready());
            writers.await(16);
          }
        });
  }

  @Test
  void aSilentLinkBetweenTheRouterAndTheLeaderIsRoutedAround() throws IOException {
    Deployment.test(
        STORE.withProxies(),
        service -> {
          service.askUntilServed(put("k", "before"));
          service.network().silence(Set.of(service.router().name(), service.leader().name()));
          Duration timeout = Duration.ofSeconds(2);
          Request add =
              Request.of("add", "bucket", "b", "counter", "c", "amount", 1, "ttl", 0)
                  .withNewKey()
                  .withTimeout(timeout);
          Request count =
              Request.of("count_of", "bucket", "b", "counter", "c").withTimeout(timeout);
          service.await(
              "a write and a read",
              Duration.ofSeconds(20),
              () -> service.ask(add).status() == 200 && service.ask(count).status() == 200);
          service.network().silence(Set.of());
          assertEquals(1, service.askUntilServed(count).field("count").asInt());
        });
  }

  static void requireServedOrBusy(Map<String, Integer> statuses) {
    assertTrue(
        statuses.containsKey("200") && Set.of("200", "429").containsAll(statuses.keySet()),
        statuses::toString);
  }

  private static List<String> keys(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(Integer::toString).toList();
  }

  private static Request put(String key, String value) {
    return Request.of("put", "bucket", "b", "key", key, "value", value, "ttl", 0);
  }

  private static Request putAll(String bucket, List<String> keys) {
    return batch(bucket, keys.stream().map(key -> List.of(key, "v")).toList(), List.of());
  }

  private static Request batch(String bucket, List<List<String>> puts, List<String> deletes) {
    return Request.of(
        "batch", "bucket", bucket, "versions", List.of(), "puts", puts, "deletes", deletes);
  }
}
