package dev.dedalus.advice.compare;

import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.testing.sharding.IndependenceVerdict;
import dev.dedalus.testing.sharding.KeyDataflow;
import dev.dedalus.testing.sharding.KeyIndependence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares edited programs with one original, whose runs it caches. It does not run their tests.
 *
 * <ol>
 *   <li>The requests and replies must be the same.
 *   <li>The {@link KeyDataflow} must show no shared data that the edit separates.
 *   <li>In a {@link Trial}, some run of the original must match each run of the edited program.
 *   <li>A new, unproved {@code sharded by} must also pass the splits of {@link KeyIndependence}.
 * </ol>
 *
 * <p>All limits are counts and all seeds are fixed, so a verdict depends only on the two programs.
 * An instance is for one thread.
 */
public final class EditComparison {
  private static final long SPLIT_STEPS_MAX = 30_000;

  private final CheckedProgram original;
  private final CancellationToken cancellation;
  private final Simulator simulator;
  private final KeyDataflow dataflow;

  /** The limits of the latest comparison, and the original with them. Few edits change them. */
  private SmallLimits limits = new SmallLimits(new TreeMap<>());

  private Optional<Simulator> small = Optional.empty();

  /** Creates a comparison, without running anything yet. */
  public EditComparison(CheckedProgram original, CancellationToken cancellation) {
    this.original = original;
    this.cancellation = cancellation;
    this.simulator = new Simulator(original, cancellation);
    this.dataflow = new KeyDataflow(original);
  }

  /**
   * Judges an edited program.
   *
   * @throws dev.dedalus.planner.search.PlanningStoppedException if the comparison is cancelled
   */
  public Verdict compare(CheckedProgram edited) {
    cancellation.throwIfCancelled();
    Optional<String> broken = changedInterface(edited).or(() -> dataflow.separatedBy(edited));
    if (broken.isPresent()) {
      return new Verdict.Broken(broken.get(), List.of());
    }
    if (original.requests().isEmpty()) {
      return new Verdict.Inconclusive("the program has no requests");
    }
    Verdict verdict = new Trial(simulator, searches(edited)).run();
    if (verdict instanceof Verdict.NoDifference
        && edited.service().isEmpty()
        && edited.sharding().isDeclared()
        && !edited.sharding().requests().equals(original.sharding().requests())
        && KeyIndependence.check(edited, SPLIT_STEPS_MAX)
            instanceof IndependenceVerdict.Counterexample found) {
      return new Verdict.Differs(found.message(), found.lines());
    }
    return verdict;
  }

  private Optional<String> changedInterface(CheckedProgram edited) {
    return Stream.concat(original.globals().values().stream(), edited.globals().values().stream())
        .filter(each -> each.kind() == Relation.Kind.REQUEST || each.kind() == Relation.Kind.REPLY)
        .map(Relation::name)
        .filter(name -> !Objects.equals(original.globals().get(name), edited.globals().get(name)))
        .findFirst()
        .map(name -> "it changes `" + name + "`, which clients use");
  }

  private List<MatchSearch> searches(CheckedProgram edited) {
    SmallLimits shared = SmallLimits.of(original, edited);
    if (!shared.equals(limits)) {
      limits = shared;
      small = withSmallLimits(original);
    }
    List<MatchSearch> searches = new ArrayList<>();
    searches.add(new MatchSearch(simulator, new Simulator(edited, cancellation), Map.of()));
    small.ifPresent(before ->
        withSmallLimits(edited)
            .ifPresent(after -> searches.add(new MatchSearch(before, after, limits.values()))));
    return searches;
  }

  private Optional<Simulator> withSmallLimits(CheckedProgram program) {
    return limits.applyTo(program).map(lowered -> new Simulator(lowered, cancellation));
  }
}
