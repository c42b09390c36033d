package dev.dedalus.advice;

import dev.dedalus.advice.EditSearch.Planned;
import dev.dedalus.advice.edit.CandidateEdit;
import dev.dedalus.advice.edit.CandidateEdits;
import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.planner.search.PlanningStoppedException;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Finds edits that would let a program scale, and offers the best of those that pass their checks.
 */
public final class Adviser {
  static final int ADVICE_MAX = 3;
  static final int CHECKS_MAX = 6;

  private static final Duration BRIEF = Duration.ofSeconds(20);

  /** Without a budget in the goals, each logical node gets this many pods. */
  private static final int PODS_PER_NODE = 4;

  private static final int PODS_MIN = 12;

  private final Plan plan;
  private final CandidateEdit original;
  private final double unoptimizedPerSecond;
  private final List<Offered> offered = new ArrayList<>();
  private final SequencedMap<CandidateEdit, Tuning.Rejected> rejected = new LinkedHashMap<>();

  private record Offered(CandidateEdit edit, Advice advice) {}

  private Adviser(Plan plan, ProgramTexts texts, MachineProfile profile) {
    this.plan = plan;
    this.original = CandidateEdit.of(plan.program(), texts);
    this.unoptimizedPerSecond =
        Planner.base(plan.withRouters(plan.goals().routersMin()), profile)
            .predicted()
            .throughputPerSecond();
  }

  /** Returns the goals by which edits are compared: the most throughput within a budget of pods. */
  public static Goals budget(CheckedProgram program, Goals given) {
    int nodes = program.components().stream().mapToInt(Component::instances).sum();
    return (given.maxPods().isPresent() ? given : given.withRoutersAsNeeded())
        .within(
            OptionalDouble.empty(),
            given.maxPods().orElse(Math.max(PODS_MIN, PODS_PER_NODE * nodes)));
  }

  /**
   * Like {@link #tune}, for a plan that may be unoptimized or made for other goals, and with a
   * short time limit.
   */
  public static Tuning tuneBriefly(
      Plan plan, ProgramTexts texts, MachineProfile profile, CancellationToken cancellation) {
    TimeLimit limit = TimeLimit.of(BRIEF, System::nanoTime, cancellation);
    try {
      Plan fastest = fastest(plan, profile, limit.total());
      // The checks of a service would take all the time, and its only edit is proved.
      Function<CandidateEdit, EditTester.Result> tester =
          plan.program().service().isPresent()
              ? EditTester::untested
              : new EditTester(plan.program(), limit.total())::test;
      return tune(fastest, texts, profile, limit, tester, _ -> {});
    } catch (PlanningStoppedException late) {
      return new Adviser(plan, texts, profile).result(false);
    }
  }

  /**
   * Searches for edits that beat a plan.
   *
   * @param plan the planner's result for the {@link #budget}
   * @param profile the cost coefficients that the plan was made for
   * @param progress receives a line before each long computation
   */
  public static Tuning tune(
      Plan plan,
      ProgramTexts texts,
      MachineProfile profile,
      TimeLimit limit,
      Consumer<String> progress) {
    return tune(
        plan, texts, profile, limit, new EditTester(plan.program(), limit.total())::test, progress);
  }

  private static Tuning tune(
      Plan plan,
      ProgramTexts texts,
      MachineProfile profile,
      TimeLimit limit,
      Function<CandidateEdit, EditTester.Result> tester,
      Consumer<String> progress) {
    Adviser adviser = new Adviser(plan, texts, profile);
    EditSearch search = new EditSearch(profile, limit.exploring(), progress);
    boolean explored = finishes(() -> search.run(adviser.original, adviser.plan));
    boolean checked =
        finishes(() -> adviser.check(search.ranked(), tester, limit.total(), progress));
    return adviser.result(explored && checked);
  }

  /**
   * Names the busiest components if a single edit lets each of them be partitioned. It simulates
   * the unoptimized program once, and neither plans nor tests an edit.
   */
  public static List<String> improvable(
      CheckedProgram program, Workload workload, ProgramTexts texts) {
    CandidateEdit start = CandidateEdit.of(program, texts);
    List<String> editable = CandidateEdits.improvable(start);
    if (editable.isEmpty() || program.service().isPresent()) {
      return editable;
    }
    try {
      Map<String, Double> loads =
          Planner.base(program, workload, Goals.NONE).predicted().loadMicrosPerRequest();
      List<String> whole =
          program.components().stream()
              .map(Component::name)
              .filter(name -> !CandidateEdits.isPartitionable(start, name))
              .toList();
      double most =
          whole.stream().mapToDouble(name -> loads.getOrDefault(name, 0.0)).max().orElse(0);
      List<String> busiest =
          whole.stream()
              .filter(name -> EditSearch.GAIN_MIN * loads.getOrDefault(name, 0.0) >= most)
              .toList();
      return editable.containsAll(busiest) ? busiest : List.of();
    } catch (StepException | FunctionException failed) {
      return List.of();
    }
  }

  private static boolean finishes(Runnable work) {
    try {
      work.run();
      return true;
    } catch (PlanningStoppedException late) {
      return false;
    }
  }

  private static Plan fastest(Plan plan, MachineProfile profile, CancellationToken cancellation) {
    Goals goals = budget(plan.program(), plan.goals());
    boolean isFastest =
        goals.equals(plan.goals()) && plan.warning().isEmpty() && !plan.refusals().isEmpty();
    if (isFastest || plan.placement().shards() > 1) {
      return plan;
    }
    return Planner.plan(plan.program(), plan.workload(), goals, profile, cancellation)
            instanceof PlanResult.Planned(Plan best)
        ? best
        : plan;
  }

  private void check(
      List<Planned> ranked,
      Function<CandidateEdit, EditTester.Result> tester,
      CancellationToken cancellation,
      Consumer<String> progress) {
    int checks = 0;
    for (Planned candidate :
        ranked.stream().sorted(Comparator.comparing(one -> one.edit().isClaim())).toList()) {
      CandidateEdit edit = candidate.edit();
      Advice.Speed speed = speed(candidate.plan(), candidate.throughput());
      boolean isWorthChecking =
          edit.isClaim()
              ? beatsAll(speed)
              : checks < CHECKS_MAX && addsChoice(edit, !edit.differences().isEmpty());
      if (speed.gain() < EditSearch.GAIN_MIN || !isWorthChecking) {
        continue;
      }
      checks++;
      cancellation.throwIfCancelled();
      progress.accept("checking: " + edit.summary());
      switch (tester.apply(edit)) {
        case EditTester.Failed(String reason) ->
            rejected.put(edit, new Tuning.Rejected(edit.summary(), reason));
        case EditTester.Passed(Advice.Effects effects) -> offer(candidate, speed, effects);
      }
    }
  }

  /**
   * Whether an edit is worth listing after the better ones. A part of one, or a longer sequence, is
   * not, unless it is the first edit that needs no review. The last place is reserved for such an
   * edit.
   */
  private boolean addsChoice(CandidateEdit edit, boolean needsReview) {
    if (rejected.keySet().stream().anyMatch(edit::includes)) {
      return false;
    }
    boolean allNeedReview = offered.stream().allMatch(one -> one.advice().needsReview());
    if (allNeedReview && !needsReview) {
      return offered.stream().map(Offered::edit).noneMatch(edit::includes);
    }
    return offered.size() < (allNeedReview ? ADVICE_MAX - 1 : ADVICE_MAX)
        && offered.stream()
            .map(Offered::edit)
            .noneMatch(
                better -> better.includes(edit) || better.changes().size() < edit.changes().size());
  }

  /** An unproved claim comes last, and only if it is clearly faster than every other edit. */
  private boolean beatsAll(Advice.Speed speed) {
    return offered.stream()
        .allMatch(one -> speed.gain() >= EditSearch.GAIN_MIN * one.advice().speed().gain());
  }

  private void offer(Planned candidate, Advice.Speed speed, Advice.Effects effects) {
    CandidateEdit edit = candidate.edit();
    Advice advice =
        new Advice(
            candidate.component(),
            edit.summary(),
            speed,
            effects,
            StoredData.describe(plan, candidate.plan()),
            edit.editable().textsChangedFrom(original.editable()),
            edit.editable().parametersChangedFrom(original.editable()));
    if (edit.isClaim() || addsChoice(edit, advice.needsReview())) {
      offered.add(new Offered(edit, advice));
    }
  }

  private Advice.Speed speed(Plan other, double throughput) {
    return new Advice.Speed(
        other.predicted().pods(),
        throughput,
        throughput / unoptimizedPerSecond,
        throughput / plan.predicted().throughputPerSecond());
  }

  private Tuning result(boolean isComplete) {
    return new Tuning(
        plan,
        speed(plan, plan.predicted().throughputPerSecond()),
        offered.stream()
            .sorted(
                Comparator.comparing((Offered one) -> one.edit().isClaim())
                    .thenComparingDouble(one -> -one.advice().speed().gain()))
            .map(Offered::advice)
            .toList(),
        List.copyOf(rejected.values()),
        offered.isEmpty() ? CandidateEdits.ideas(original) : List.of(),
        isComplete);
  }
}
