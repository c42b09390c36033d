package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.BackupStatus;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.JobFailure;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProtocolMetricsTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private Instant now = Instant.EPOCH;
  private final ReconcileMetrics metrics = new ReconcileMetrics(registry, () -> now);
  private final ProtocolResource one = protocol("one");

  @Test
  void theTotalsHaveNoLabelsAndSumTheProtocols() {
    ProtocolResource two = protocol("two");
    metrics.wrote(one, 2);
    metrics.wrote(two, 3);
    var total = registry.get("dedalus.operator.objects.written").counter();
    assertEquals(List.of(), total.getId().getTags());
    assertEquals(5, total.count());
    var own = registry.get("dedalus.operator.protocol.objects.written");
    assertEquals(3, own.tags("namespace", "shop", "protocol", "two").counter().count());
  }

  @Test
  void aReconcileThatOutlastsItsProtocolLeavesNoMeter() {
    int totals = registry.getMeters().size();
    try (var _ = metrics.start(one)) {
      metrics.observed(one, ready("AllReady"), Optional.empty(), List.of());
      now = now.plusSeconds(7);
      assertEquals(7, value("reconcile.running.seconds"));
      metrics.deleted(one);
      metrics.observed(one, ready("AllReady"), Optional.empty(), List.of());
    }
    assertEquals(totals, registry.getMeters().size());
  }

  @Test
  void aConditionHasOnlyItsCurrentReason() {
    metrics.observed(one, ready("Applying"), Optional.empty(), List.of());
    metrics.observed(one, ready("PodsNotReady"), Optional.empty(), List.of());
    assertEquals(
        List.of("PodsNotReady"),
        registry.get("dedalus.operator.protocol.condition").gauges().stream()
            .map(gauge -> gauge.getId().getTag("reason"))
            .toList());
  }

  @Test
  void aHibernatedProtocolHasNoMissingPodsUntilItWakes() {
    Optional<PlanResource> plan = Optional.of(FrozenPlans.resource(FrozenPlans.blueprint("small")));
    for (String reason : List.of("Hibernated", "Waking")) {
      Condition condition = new Condition("Hibernated", "False", 1, "", reason, "");
      metrics.observed(
          one, ProtocolStatus.NONE.withConditions(List.of(condition)), plan, List.of());
      for (String gauge : List.of("nodes.down", "routers.ready")) {
        assertEquals(
            reason.equals("Hibernated"),
            registry.find("dedalus.operator.protocol." + gauge).gauges().isEmpty());
      }
    }
  }

  @Test
  void aLogicalNodeIsDownIfAnyOfItsPodsIs() {
    observe("split", Map.of());
    assertEquals(0, value("nodes.down", "component", "leader"));
    observe("split", Map.of("split-leader-tally-0", 2, "split-router", 1));
    assertEquals(1, value("nodes.down", "component", "leader"));
    assertEquals(1, value("routers.ready"));
    observe("sharded", Map.of("sharded-acceptor-0", 63, "sharded-acceptor-2", 0));
    assertEquals(2, value("nodes.down", "component", "acceptor"));
    assertEquals(0, value("nodes.down", "component", "replica"));
    assertEquals(1, value("survives", "component", "acceptor"));
  }

  @Test
  void theBackupGaugesFollowTheStatus() {
    one.setSpec(JsonNodeFactory.instance.objectNode().put("backup", "invalid"));
    one.getMetadata().setCreationTimestamp("1970-01-01T00:01:00Z");
    metrics.observed(one, ProtocolStatus.NONE, Optional.empty(), List.of());
    assertEquals(60, value("creation.timestamp.seconds"));
    assertEquals(0, value("backup.last.success.timestamp.seconds"));

    JobFailure failure = new JobFailure("1970-01-01T00:02:00Z", "second", "answered 403");
    observe(new BackupStatus(null, failure, null, null));
    assertEquals(0, value("backup.last.success.timestamp.seconds"));
    assertEquals(120, value("backup.last.failure.timestamp.seconds"));

    observe(
        new BackupStatus(
            new BackupStatus.Success(
                "1970-01-01T00:03:00Z", "third", "b01", "s3://b/x", 1_234L, List.of("replica[1]")),
            failure,
            null,
            null));
    assertEquals(180, value("backup.last.success.timestamp.seconds"));
    assertEquals(1_234, value("backup.last.success.bytes"));
    assertEquals(1, value("backup.last.success.omitted.nodes"));
  }

  private void observe(BackupStatus backup) {
    metrics.observed(
        one, ProtocolStatus.NONE.withBackups(backup, null), Optional.empty(), List.of());
  }

  /** All pods are ready, except in the named StatefulSets. */
  private void observe(String name, Map<String, Integer> ready) {
    Blueprint blueprint = FrozenPlans.blueprint(name);
    PlanResource plan = FrozenPlans.resource(blueprint);
    List<StatefulSet> sets = FrozenPlans.sets(blueprint);
    for (StatefulSet set : sets) {
      int pods = ready.getOrDefault(set.getMetadata().getName(), set.getSpec().getReplicas());
      set.setStatus(
          new StatefulSetStatusBuilder()
              .withObservedGeneration(1L)
              .withReadyReplicas(pods)
              .build());
    }
    metrics.observed(one, ProtocolStatus.NONE, Optional.of(plan), sets);
  }

  private double value(String name, String... tags) {
    Gauge gauge = registry.get(ProtocolMetrics.PREFIX + name).tags(tags).gauge();
    return gauge.value();
  }

  private ProtocolResource protocol(String name) {
    ProtocolResource protocol = new ProtocolResource();
    protocol.getMetadata().setNamespace("shop");
    protocol.getMetadata().setName(name);
    protocol.setSpec(JsonNodeFactory.instance.objectNode());
    metrics.created(protocol);
    return protocol;
  }

  private static ProtocolStatus ready(String reason) {
    return ProtocolStatus.NONE.withConditions(
        List.of(new Condition("Ready", "False", 1, "2026-01-01T00:00:00Z", reason, "")));
  }
}
