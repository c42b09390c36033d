package dev.dedalus.operator.status;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.RecordedState;
import dev.dedalus.operator.build.PodAffinities;
import dev.dedalus.operator.fetch.PlanSets;
import dev.dedalus.operator.fetch.PodZones;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines whether a protocol survives the loss of any one zone. A logical node fails with each
 * zone that runs one of its pods. In a sharded plan, each partition is judged separately, because
 * partitions fail independently.
 */
final class ZoneRedundancy {
  /** The reason and the message of the condition {@code ZoneRedundant}. */
  record Finding(Reason reason, String message) {}

  private final PodZones placement;
  private final List<String> quorums = new ArrayList<>();
  private final List<String> singles = new ArrayList<>();
  private final NavigableSet<String> zones = new TreeSet<>();
  private boolean isPodMissing;
  private boolean isZoneMissing;

  ZoneRedundancy(PlanResource plan, List<StatefulSet> all, PodZones placement) {
    this.placement = placement;
    PlanSets sets = new PlanSets(plan, all);
    boolean isSharded = RecordedState.shards(plan.getSpec().current()) > 1;
    sets.components().forEach(component -> inspect(component, sets, isSharded));
    inspectRouters(sets.routers());
  }

  private void inspect(PlanSets.Component component, PlanSets sets, boolean isSharded) {
    // For each partition that fails independently and each zone: the logical nodes with a pod
    // there.
    Map<Integer, Map<String, NavigableSet<Integer>>> nodes = new TreeMap<>();
    for (PlannedPart part : component.parts()) {
      for (int instance = 0; instance < part.instances(); instance++) {
        Optional<StatefulSet> set = sets.of(part, instance);
        for (int partition = 0; partition < part.partitions(); partition++) {
          Optional<String> zone = zone(set, partition);
          if (zone.isPresent()) {
            nodes
                .computeIfAbsent(isSharded ? partition : 0, _ -> new TreeMap<>())
                .computeIfAbsent(zone.get(), _ -> new TreeSet<>())
                .add(instance);
          }
        }
      }
    }
    if (component.survives() == 0) {
      singles.add(component.name() + " survives no failure");
      return;
    }
    nodes.values().stream()
        .flatMap(byZone -> byZone.entrySet().stream())
        .filter(zone -> zone.getValue().size() > component.survives())
        .findFirst()
        .ifPresent(zone ->
            quorums.add(
                "zone %s runs %s of the %s logical nodes of %s, which survives the loss of %s"
                    .formatted(
                        zone.getKey(),
                        zone.getValue().size(),
                        component.instances(),
                        component.name(),
                        component.survives())));
  }

  private void inspectRouters(Optional<StatefulSet> set) {
    int routers = set.map(found -> StatefulSetState.of(found).wanted()).orElse(0);
    NavigableSet<String> used = new TreeSet<>();
    for (int router = 0; router < Math.max(1, routers); router++) {
      zone(set, router).ifPresent(used::add);
    }
    if (used.size() == 1) {
      singles.add("every router runs in zone " + used.first());
    }
  }

  /** Looks up the zone of a pod, and records what was found or is missing. */
  private Optional<String> zone(Optional<StatefulSet> set, int ordinal) {
    Optional<String> pod =
        set.map(found -> found.getMetadata().getName() + "-" + ordinal)
            .filter(placement.running()::contains);
    Optional<String> zone = pod.map(placement.zones()::get);
    isPodMissing |= pod.isEmpty();
    isZoneMissing |= pod.isPresent() && zone.isEmpty();
    zone.ifPresent(zones::add);
    return zone;
  }

  /** Whether any pod runs in a known zone. */
  boolean hasZones() {
    return !zones.isEmpty();
  }

  /** Whether the result is unknown only because some pods are not running. */
  boolean awaitsPods() {
    return isPodMissing && !isZoneMissing && quorums.isEmpty();
  }

  Finding finding() {
    if (!quorums.isEmpty()) {
      return new Finding(Reason.QuorumInOneZone, String.join("; ", quorums));
    }
    if (isZoneMissing) {
      return new Finding(
          Reason.ZonesUnknown, "some pods run on hosts without the label " + PodAffinities.ZONE);
    }
    if (isPodMissing) {
      return new Finding(Reason.ZonesUnknown, "some pods are not running yet");
    }
    if (!singles.isEmpty()) {
      return new Finding(Reason.NoRedundancy, String.join("; ", singles));
    }
    return new Finding(
        Reason.SpreadOverZones,
        "the protocol survives the loss of any one of the zones " + String.join(", ", zones));
  }
}
