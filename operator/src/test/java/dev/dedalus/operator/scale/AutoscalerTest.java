package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.dedalus.operator.apply.ProtocolEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class AutoscalerTest {
  private static final int LIMIT = Autoscaler.FAILED_SAMPLES_MAX;
  private static final double THROUGHPUT = 1_000;

  /** The autoscaler only passes the client to its meter, and the test's meter ignores it. */
  private final KubernetesClient client =
      (KubernetesClient)
          Proxy.newProxyInstance(
              KubernetesClient.class.getClassLoader(),
              new Class<?>[] {KubernetesClient.class},
              (_, method, _) -> {
                throw new AssertionError(method);
              });

  private final Queue<Runnable> background = new ArrayDeque<>();
  private Instant now = Instant.EPOCH;
  private Optional<PodLoad> load = Optional.empty();
  private final Autoscaler autoscaler = new Autoscaler(background::add, () -> now, _ -> _ -> load);

  @Test
  void warnsWhileItCannotReadThePods() {
    assertEquals(List.of(), warnings(LIMIT - 1));
    load = Optional.of(new PodLoad("store-0", 0.5, 500, false, 0));
    assertEquals(List.of(), warnings(1));
    load = Optional.empty();
    assertEquals(List.of(), warnings(LIMIT - 1));
    assertEquals(List.of("LoadUnknown"), warnings(1));
    assertEquals(List.of("LoadUnknown"), warnings(LIMIT));
  }

  private List<String> warnings(int samples) {
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < samples; i++) {
      now = now.plus(Autoscaler.EVERY);
      assertFalse(decide().lacksSamples());
      background.remove().run();
      ScaledSpec.event(decide(), THROUGHPUT)
          .filter(ProtocolEvent::warning)
          .ifPresent(event -> reasons.add(event.reason()));
    }
    return reasons;
  }

  private Autoscaler.Decision decide() {
    return autoscaler.decide(client, new ResourceID("store", "shop"), THROUGHPUT, THROUGHPUT);
  }
}
