package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replies that together exceed the memory of a pod, from a protocol that is not a service. */
@Tag("slow-overload-cases")
class LargeRepliesIT {
  @Test
  void manyReadsOfOneLargeValueLoseNoMessage() throws IOException {
    Deployment.test(
        Manifest.library("chain"),
        service -> {
          service.askUntilServed(
              Request.of("put", "key", "k", "value", RequestGenerator.text(0, 1_000_000)));
          Request get = Request.of("get", "key", "k");
          StoreOverloadIT.requireServedOrBusy(
              Burst.once(service, 2000, _ -> get.withTimeout(Duration.ofMinutes(1))));
          Burst.send(
              service,
              Burst.Style.UNREAD_BATCHES,
              2000,
              Duration.ZERO,
              _ -> get.withTimeout(Duration.ofSeconds(5)));
          StoreOverloadIT.requireServedOrBusy(
              Burst.send(
                  service,
                  Burst.Style.BATCHES,
                  1000,
                  Duration.ZERO,
                  _ -> get.withTimeout(Duration.ofMinutes(1))));
          for (Pod node : service.nodes()) {
            assertEquals(
                0,
                node.metrics().sums("dedalus_peer_messages_lost_total", "peer").values().stream()
                    .mapToDouble(Number::doubleValue)
                    .sum());
          }
          service.askUntilServed(get).require("found");
        });
  }
}
