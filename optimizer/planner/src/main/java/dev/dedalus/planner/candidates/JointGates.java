package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Moves the rules of rare arrivals to a coordinator, so that the rest of a part can be partitioned
 * (docs/internals/joint-steps.md#finding-the-placement). The simulation decides what is rare, so a
 * wrong workload costs speed, but never correctness.
 */
public final class JointGates implements RewriteFamily {
  /** The rewrite that adds a joint gate. */
  public static final String REWRITE = "joint-decoupling";

  /** The messages per request from which an arrival must stay local to a partition. */
  private static final double FREQUENT = 0.02;

  /** The limits on the rare arrivals and on the tables that the search varies one by one. */
  private static final int BROADCASTS_MAX = 6;

  private static final int TABLES_MAX = 12;

  JointGates() {}

  /** Returns the step that moves all rules which depend on no frequent arrival, if there is one. */
  public static Optional<Step> widest(
      Placement placement, Part part, ToDoubleFunction<String> messages) {
    Set<String> frequent = new TreeSet<>(arrivals(placement, part));
    frequent.removeIf(name -> messages.applyAsDouble(name) < FREQUENT);
    UpstreamCandidates candidates = new UpstreamCandidates(placement, part, _ -> false);
    return Optional.of(step(placement, part, candidates.named(candidates.independentOf(frequent))))
        .filter(_ -> !frequent.isEmpty());
  }

  private static List<String> arrivals(Placement placement, Part part) {
    EdbRelations edb = EdbRelations.of(placement, part);
    return part.rules().stream()
        .flatMap(rule -> rule.literals().stream())
        .map(BodyItem.Literal::relation)
        .filter(name -> edb.isArrival(name) && !name.equals(Relation.CLOCK))
        .toList();
  }

  private static Step step(Placement placement, Part part, List<String> rules) {
    String into = PartNames.unused(placement, part.component() + "_coordinator");
    return Step.moving(REWRITE, part.name(), rules, into);
  }

  @Override
  public List<Replay> propose(SearchContext search, Replay from, Part part) {
    return UpstreamSearch.mayRun(search, from, part, REWRITE) && !search.spreadsLoad(from, part)
        ? new Search(search, from, part).run().stream().toList()
        : List.of();
  }

  private static final class Search {
    private final SearchContext search;
    private final Replay from;
    private final Part part;
    private final UpstreamCandidates candidates;
    private final Set<String> staying = new TreeSet<>();
    private final Set<String> rare = new TreeSet<>();

    Search(SearchContext search, Replay from, Part part) {
      this.search = search;
      this.from = from;
      this.part = part;
      this.candidates = new UpstreamCandidates(from.placement(), part, search::isFixed);
      arrivals(from.placement(), part)
          .forEach(name -> (search.messages(from, name) < FREQUENT ? rare : staying).add(name));
    }

    /** Moves all rules that it can, and then gives back each table that has the key. */
    Optional<Replay> run() {
      Optional<Replay> best = staying.isEmpty() ? Optional.empty() : partitionable();
      List<String> tables = KeptRelations.carried(part.rules()).limit(TABLES_MAX).toList();
      for (String table : best.isPresent() ? tables : List.<String>of()) {
        if (!hasTable(best.orElseThrow(), table) && staying.add(table)) {
          int channels = gate(best.orElseThrow()).channels().size();
          Optional<Replay> smaller =
              partitionable().filter(next -> gate(next).channels().size() <= channels);
          if (smaller.isPresent()) {
            best = smaller;
          } else {
            staying.remove(table);
          }
        }
      }
      return best;
    }

    private boolean hasTable(Replay gated, String table) {
      return KeptRelations.carried(gated.placement().part(part.name()).rules())
          .anyMatch(table::equals);
    }

    private static Gate gate(Replay gated) {
      return gated.placement().gates().getLast();
    }

    /** Tries to broadcast no event, each single one, and all, because they may lack the key. */
    private Optional<Replay> partitionable() {
      List<String> rules = candidates.named(candidates.independentOf(staying));
      Optional<Replay> gated = moving(rules, List.of());
      if (gated.isEmpty() || search.isPartitionable(gated.get(), part.name())) {
        return gated;
      }
      List<String> events = events(gated.get());
      return Stream.concat(events.stream().limit(BROADCASTS_MAX).map(List::of), Stream.of(events))
          .filter(broadcast -> !broadcast.isEmpty())
          .distinct()
          .flatMap(broadcast -> moving(rules, broadcast).stream())
          .filter(next -> search.isPartitionable(next, part.name()))
          .findFirst();
    }

    /** The rare events with columns that the partitions read, from the coordinator or directly. */
    private List<String> events(Replay gated) {
      Gate gate = gate(gated);
      Part rest = gated.placement().part(part.name());
      return Stream.concat(
              gate.channels().stream()
                  .filter(channel -> !gate.broadcast().contains(channel))
                  .map(channel -> channel.substring((gate.from() + "::").length())),
              rare.stream().filter(name -> rest.reads(name) && !rest.hasKeyedTimer(name)))
          .toList();
    }

    private Optional<Replay> moving(List<String> rules, List<String> broadcast) {
      SortedMap<String, List<String>> keys = new TreeMap<>();
      broadcast.forEach(relation -> keys.put(relation, List.of()));
      return search.probe(from, step(from.placement(), part, rules).withKeys(keys));
    }
  }
}
