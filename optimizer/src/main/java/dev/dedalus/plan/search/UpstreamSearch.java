package dev.dedalus.plan.search;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Finds rules to move before a keyed or acknowledged gate, so that the rest of a part can be
 * partitioned. The upstream node limits the throughput, so the search tries the sets of rules with
 * the least work first, and skips the supersets of a set that succeeds.
 */
final class UpstreamSearch {
  private static final int SETS_MAX = 24;
  private static final int BROADCAST_VARIANTS_MAX = 4;

  /** The share of the part's work with which the upstream node would leave too little gain. */
  private static final double UPSTREAM_SHARE_MAX = 0.8;

  private final Placement placement;
  private final Part part;
  private final UpstreamCandidates candidates;
  private final Function<Step, Optional<Replay>> apply;
  private final Predicate<Replay> isPartitionable;
  private final Set<Step> tried = new HashSet<>();

  /**
   * Prepares the search for one part.
   *
   * @param fixed selects the rules that must not move
   * @param apply applies a step to the placement; empty if the step is refused
   * @param isPartitionable whether the part can be partitioned after a step
   */
  UpstreamSearch(
      Placement placement,
      Part part,
      Predicate<CheckedRule> fixed,
      Function<Step, Optional<Replay>> apply,
      Predicate<Replay> isPartitionable) {
    this.placement = placement;
    this.part = part;
    this.candidates = new UpstreamCandidates(placement, part, fixed);
    this.apply = apply;
    this.isPartitionable = isPartitionable;
  }

  /**
   * Returns the results of the successful steps.
   *
   * @param rewrite the keyed or the asymmetric decoupling
   * @param shares the fraction of the part's work that each rule causes
   */
  List<Replay> run(String rewrite, Map<String, Double> shares) {
    ToDoubleFunction<Set<String>> share =
        ids -> ids.stream().sorted().mapToDouble(id -> shares.getOrDefault(id, 0.0)).sum();
    List<Set<String>> sets =
        candidates.sets().stream()
            .filter(ids -> share.applyAsDouble(ids) < UPSTREAM_SHARE_MAX)
            .sorted(Comparator.comparingDouble(share).thenComparingInt(Set::size))
            .limit(SETS_MAX)
            .toList();
    List<Replay> found = new ArrayList<>();
    List<Set<String>> successful = new ArrayList<>();
    for (Set<String> set : sets) {
      if (successful.stream().noneMatch(set::containsAll)) {
        Optional<Replay> gated = moving(rewrite, set, Set.of());
        if (gated.filter(isPartitionable).isPresent()) {
          found.add(gated.get());
          successful.add(set);
        } else if (rewrite.equals(GatedSuffix.KEYED)) {
          gated.ifPresent(next -> found.addAll(broadcasting(set, next.placement())));
        }
      }
    }
    return found;
  }

  /** Tries to broadcast each event of a gate in turn, because the event may lack the key. */
  private List<Replay> broadcasting(Set<String> set, Placement gated) {
    Gate gate = gated.gates().getLast();
    String prefix = gate.from() + "::";
    return gate.channels().stream()
        .filter(channel -> !gate.broadcast().contains(channel))
        .limit(BROADCAST_VARIANTS_MAX)
        .flatMap(channel ->
            moving(GatedSuffix.KEYED, set, Set.of(channel.substring(prefix.length()))).stream())
        .filter(isPartitionable)
        .toList();
  }

  /** Moves a set of rules, and then also the rules that only broadcast rows would trigger. */
  private Optional<Replay> moving(String rewrite, Set<String> set, Set<String> broadcast) {
    List<String> rules = candidates.named(set);
    SortedMap<String, List<String>> keys = new TreeMap<>();
    broadcast.forEach(relation -> keys.put(relation, List.of()));
    Step step =
        Step.moving(rewrite, part.name(), rules, PartNames.invent(placement, part, rules))
            .withKeys(keys);
    Optional<Replay> gated = tried.add(step) ? apply.apply(step) : Optional.empty();
    return gated
        .flatMap(next -> candidates.withPinned(set, next.placement()))
        .map(more -> moving(rewrite, more, broadcast))
        .orElse(gated);
  }
}
