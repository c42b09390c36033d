package dev.dedalus.operator.apply;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Starts a new component with one pod for each logical node. The same applies to a component that
 * was scaled to zero. Logical nodes normally do not share a host, and the scheduler spreads pods.
 * The partitions of the first logical node could otherwise take every host, and leave none for the
 * others.
 *
 * <p>The scheduler takes pods in the order of their creation, so the remaining pods follow as soon
 * as the first ones exist. A migration needs no reservation, because the old pods hold their hosts.
 */
final class HostReservation {
  private final Predicate<String> runs;
  private final Set<String> first = new HashSet<>();
  private final Set<String> later = new HashSet<>();
  private final Set<String> present = new HashSet<>();

  /**
   * Decides which pods wait.
   *
   * @param runs whether the pod with this name is ready. It may have outlived its StatefulSet.
   */
  HostReservation(
      Collection<HasMetadata> desired, Collection<HasMetadata> actual, Predicate<String> runs) {
    this.runs = runs;
    Map<String, List<StatefulSet>> existing = byComponent(actual);
    byComponent(desired)
        .forEach((component, sets) -> reserve(sets, existing.getOrDefault(component, List.of())));
  }

  private void reserve(List<StatefulSet> desired, List<StatefulSet> existing) {
    Map<String, String> firstOfNode = new HashMap<>();
    // A part without a volume may have to wait for one with a volume to choose the zone.
    desired.stream()
        .sorted(Comparator.comparing(set -> set.getSpec().getVolumeClaimTemplates().isEmpty()))
        .forEach(set -> firstOfNode.putIfAbsent(labels(set).get(ObjectLabels.INSTANCE), name(set)));
    Set<String> names = Set.copyOf(firstOfNode.values());
    int pods = desired.stream().mapToInt(set -> StatefulSetState.of(set).wanted()).sum();
    Set<String> all = desired.stream().map(HostReservation::name).collect(toSet());
    boolean isNew =
        existing.stream()
            .allMatch(set ->
                all.contains(name(set))
                    && StatefulSetState.of(set).wanted() <= (names.contains(name(set)) ? 1 : 0));
    long placed = existing.stream().filter(set -> StatefulSetState.of(set).there() > 0).count();
    boolean wouldStopPod =
        desired.stream()
            .anyMatch(set ->
                IntStream.range(1, StatefulSetState.of(set).wanted())
                    .anyMatch(i -> runs.test(name(set) + "-" + i)));
    if (names.size() > 1
        && pods > names.size()
        && isNew
        && !wouldStopPod
        && placed < names.size()) {
      desired.forEach(set -> (names.contains(name(set)) ? first : later).add(name(set)));
      existing.forEach(set -> present.add(name(set)));
    }
  }

  /** Whether some pods have to wait. */
  boolean isPending() {
    return !first.isEmpty();
  }

  /** Returns the objects that may be written now. */
  List<HasMetadata> limit(List<HasMetadata> desired) {
    List<HasMetadata> now = new ArrayList<>();
    for (HasMetadata object : desired) {
      if (object instanceof StatefulSet set && first.contains(name(set))) {
        now.add(new StatefulSetBuilder(set).editSpec().withReplicas(1).endSpec().build());
      } else if (!(object instanceof StatefulSet set && later.contains(name(set)))) {
        now.add(object);
      } else if (present.contains(name(set))) {
        // Omitting an existing StatefulSet would delete it.
        now.add(new StatefulSetBuilder(set).editSpec().withReplicas(0).endSpec().build());
      }
    }
    return now;
  }

  private static Map<String, List<StatefulSet>> byComponent(Collection<HasMetadata> objects) {
    return objects.stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .filter(set -> labels(set).containsKey(ObjectLabels.COMPONENT))
        .collect(groupingBy(set -> labels(set).get(ObjectLabels.COMPONENT)));
  }

  private static Map<String, String> labels(StatefulSet set) {
    return set.getSpec().getTemplate().getMetadata().getLabels();
  }

  private static String name(StatefulSet set) {
    return set.getMetadata().getName();
  }
}
