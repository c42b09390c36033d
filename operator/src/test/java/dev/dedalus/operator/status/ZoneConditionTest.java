package dev.dedalus.operator.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.FrozenPlans;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.NodePod;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.PodZones;
import dev.dedalus.operator.replicas.Assessment;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ZoneConditionTest {
  private static final String SPREAD =
      "True SpreadOverZones: the protocol survives the loss of any one of the zones z0, z1, z2";

  private final Map<String, String> zones = new HashMap<>();
  private final Set<String> running = new HashSet<>();
  private Blueprint blueprint = FrozenPlans.blueprint("sharded");
  private ProtocolStatus status = ProtocolStatus.NONE;
  private boolean hasWarned;

  @Test
  void onePodInTheWrongZoneGivesThatZoneAQuorum() {
    place(pod -> "z" + pod.instance());
    assertEquals(SPREAD, condition(false));
    zones.put("sharded-acceptor-1-63", "z0");
    assertEquals(
        "False QuorumInOneZone: zone z0 runs 2 of the 3 logical nodes of acceptor, which survives"
            + " the loss of 1",
        condition(false));
    assertTrue(hasWarned);
    var _ = condition(false);
    assertEquals(false, hasWarned);
  }

  @Test
  void thePartitionsOfAShardedPlanFailIndependently() {
    place(pod -> "z" + (pod.instance() + pod.partition()) % 3);
    assertEquals(SPREAD, condition(false));
  }

  @Test
  void singlePointsOfFailureAreNamed() {
    blueprint = FrozenPlans.blueprint("split");
    place(_ -> "z0");
    zones.put("split-router-1", "z0");
    assertEquals(
        "False NoRedundancy: leader survives no failure; every router runs in zone z0",
        condition(false));
  }

  @Test
  void aRestartKeepsTheValueButAHostWithoutAZoneDoesNot() {
    place(pod -> "z" + pod.instance());
    assertEquals(SPREAD, condition(false));
    zones.remove("sharded-replica-0-0");
    running.remove("sharded-replica-0-0");
    assertEquals(SPREAD, condition(false));
    running.add("sharded-replica-0-0");
    assertEquals(
        "Unknown ZonesUnknown: some pods run on hosts without the label topology.kubernetes.io/zone",
        condition(false));
  }

  @Test
  void withoutZonesThereIsAConditionOnlyOnRequest() {
    blueprint = FrozenPlans.blueprint("durable");
    assertEquals("", condition(false));
    assertEquals("Unknown ZonesUnknown: some pods are not running yet", condition(true));
  }

  private void place(Function<NodePod, String> zone) {
    NodePod.of(blueprint).forEach(pod -> zones.put(pod.pod(), zone.apply(pod)));
    zones.put(blueprint.routerSet() + "-0", "z0");
    zones.put(blueprint.routerSet() + "-1", "z1");
    running.addAll(zones.keySet());
  }

  /** Computes the next status, and returns its condition as text. */
  private String condition(boolean isRequested) {
    StatusInputs inputs =
        new StatusInputs(
            status,
            1,
            new Verdict.Running(""),
            Optional.of(FrozenPlans.resource(blueprint)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Applied.NOTHING,
            FrozenPlans.sets(blueprint),
            List.of(),
            Assessment.NONE,
            ClientExposure.AUTHENTICATED);
    status =
        ZoneCondition.add(
            StatusBuilder.of(inputs, Instant.EPOCH),
            inputs,
            new PodZones(running, zones),
            isRequested,
            Instant.EPOCH);
    hasWarned =
        StatusEvents.of(inputs.before(), status, Applied.NOTHING, Optional.empty()).stream()
            .anyMatch(event -> event.reason().equals("QuorumInOneZone"));
    return status.conditions().stream()
        .filter(one -> one.type().equals("ZoneRedundant"))
        .map(one -> one.status() + " " + one.reason() + ": " + one.message())
        .findFirst()
        .orElse("");
  }
}
