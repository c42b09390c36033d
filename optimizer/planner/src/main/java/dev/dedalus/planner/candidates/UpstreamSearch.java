package dev.dedalus.planner.candidates;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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

  private final SearchContext search;
  private final Replay from;
  private final Part part;
  private final String rewrite;
  private final UpstreamCandidates candidates;
  private final Set<Step> tried = new HashSet<>();

  private UpstreamSearch(SearchContext search, Replay from, Part part, String rewrite) {
    this.search = search;
    this.from = from;
    this.part = part;
    this.rewrite = rewrite;
    this.candidates = new UpstreamCandidates(from.placement(), part, search::isFixed);
  }

  /**
   * Returns the results of the steps after which the part can be partitioned.
   *
   * @param rewrite the keyed or the asymmetric decoupling
   */
  static List<Replay> run(SearchContext search, Replay from, Part part, String rewrite) {
    return mayRun(search, from, part, rewrite)
        ? new UpstreamSearch(search, from, part, rewrite).run()
        : List.of();
  }

  /** Whether a rewrite could put a gate before a part. */
  static boolean mayRun(SearchContext search, Replay from, Part part, String rewrite) {
    Placement placement = from.placement();
    return search.mayTry(rewrite)
        && placement.gateAt(part.name()).isEmpty()
        && Relation.SIGNALS.stream().noneMatch(name -> placement.readsSignal(part, name));
  }

  private List<Replay> run() {
    Map<String, Double> shares = search.shares(from, part);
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
        Optional<Replay> gated = moving(set, Set.of());
        if (gated.filter(this::isPartitionable).isPresent()) {
          found.add(gated.get());
          successful.add(set);
        } else if (rewrite.equals(KeyedGates.REWRITE)) {
          gated.ifPresent(next -> found.addAll(broadcasting(set, next.placement())));
        }
      }
    }
    return found;
  }

  private boolean isPartitionable(Replay gated) {
    return search.isPartitionable(gated, part.name());
  }

  /** Tries to broadcast each event of a gate in turn, because the event may lack the key. */
  private List<Replay> broadcasting(Set<String> set, Placement gated) {
    Gate gate = gated.gates().getLast();
    String prefix = gate.from() + "::";
    return gate.channels().stream()
        .filter(channel -> !gate.broadcast().contains(channel))
        .limit(BROADCAST_VARIANTS_MAX)
        .flatMap(channel -> moving(set, Set.of(channel.substring(prefix.length()))).stream())
        .filter(this::isPartitionable)
        .toList();
  }

  /** Moves a set of rules, and then also the rules that only broadcast rows would trigger. */
  private Optional<Replay> moving(Set<String> set, Set<String> broadcast) {
    List<String> rules = candidates.named(set);
    SortedMap<String, List<String>> keys = new TreeMap<>();
    broadcast.forEach(relation -> keys.put(relation, List.of()));
    Step step = PartNames.moving(rewrite, from.placement(), part, rules).withKeys(keys);
    if (!tried.add(step)) {
      return Optional.empty();
    }
    Optional<Replay> gated = keys.isEmpty() ? search.attempt(from, step) : search.probe(from, step);
    return gated
        .flatMap(next -> candidates.withPinned(set, next.placement()))
        .map(more -> moving(more, broadcast))
        .orElse(gated);
  }
}
