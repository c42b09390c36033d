package dev.dedalus.planner.search;

import dev.dedalus.certificate.Certificate;
import dev.dedalus.cost.Loads;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Refusal;
import dev.dedalus.rewrite.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The candidates that one planning run has given up because of an internal error: an exception, or
 * a step that the certificate checker rejects. The search continues without them, and the plan
 * reports them ({@link Plan#internalErrors}). All further candidates are dropped once a simulation
 * has been truncated, because their costs could not be compared.
 */
public final class DroppedCandidates {
  /** The limit on reported errors. One bug usually affects many candidates. */
  static final int REPORTED_MAX = 5;

  private static final int CAUSE_CHARACTERS_MAX = 400;
  private static final Step SEARCH = Step.on("search", "");

  private final SequencedMap<String, Refusal> errorsByCause = new LinkedHashMap<>();
  private final Set<Shape> rejected = new HashSet<>();
  private boolean rejectsAll;
  private final Map<List<Part>, Loads> truncated = new HashMap<>();

  /** A step without its numbers, which the search chooses later. */
  private record Shape(
      String rewrite, String part, List<String> rules, Map<String, List<String>> keys) {
    static Shape of(Step step) {
      return new Shape(step.rewrite(), step.component(), step.rules(), step.keys());
    }
  }

  DroppedCandidates() {}

  /** Like {@link Replay#then}, but also refuses a step that throws or has been rejected. */
  Replay.Result then(Replay from, Step step) {
    return (rejectsAll ? Optional.<Replay.Result>empty() : attempt(step, () -> from.then(step)))
        .filter(result ->
            !(result instanceof Replay.Followed(Replay next)
                && rejected.contains(Shape.of(next.steps().getLast().step()))))
        .orElseGet(() ->
            new Replay.Stopped(
                from.steps().size() + 1,
                refusal(step, "dropped", "the planner dropped this step after an internal error")));
  }

  /** Runs work that concerns a step. Returns empty after an internal error. */
  <T> Optional<T> attempt(Step step, Supplier<T> work) {
    try {
      return Optional.of(work.get());
    } catch (PlanningStoppedException | StepException | FunctionException expected) {
      throw expected;
    } catch (RuntimeException bug) {
      report(step, bug.getClass().getSimpleName() + origin(bug) + ": " + bug.getMessage());
      return Optional.empty();
    }
  }

  /** Runs work that concerns no single step. Returns empty after an internal error. */
  <T> Optional<T> attempt(Supplier<T> work) {
    return attempt(SEARCH, work);
  }

  /** Refuses a step from now on, and returns whether it was allowed until now. */
  boolean reject(Step step, Certificate.Fails failure) {
    report(step, "the certificate check failed: " + failure.sentence());
    return rejected.add(Shape.of(step));
  }

  /** Refuses all steps from now on. */
  void rejectAll() {
    rejectsAll = true;
  }

  /** Records that a simulation has been truncated. */
  void stopSimulating(Placement placement, Loads loads) {
    truncated.put(placement.parts(), loads);
  }

  /** Returns the loads of a placement whose simulation has been truncated. */
  Optional<Loads> truncatedLoads(Placement placement) {
    return Optional.ofNullable(truncated.get(placement.parts()));
  }

  /** Returns the reason why no more candidates are simulated, if there is one. */
  Optional<Refusal> truncation() {
    return Optional.of(
            refusal(
                SEARCH,
                Refusal.SIMULATION_LIMIT,
                "the cost simulation stopped at its limit on messages or memory, so the predicted"
                    + " throughput may be too high. Check that every loop of messages ends"))
        .filter(_ -> !truncated.isEmpty());
  }

  /** Returns the first errors, one for each cause. */
  List<Refusal> errors() {
    return List.copyOf(errorsByCause.values());
  }

  private void report(Step step, String cause) {
    if (errorsByCause.size() < REPORTED_MAX) {
      String shortened = cause.substring(0, Math.min(cause.length(), CAUSE_CHARACTERS_MAX));
      errorsByCause.putIfAbsent(
          shortened, refusal(step, Refusal.INTERNAL_ERROR, "internal error: " + shortened));
    }
  }

  private static String origin(RuntimeException bug) {
    return Stream.of(bug.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("dev.dedalus."))
        .findFirst()
        .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("");
  }

  private static Refusal refusal(Step step, String condition, String message) {
    return new Refusal(
        step.rewrite(), step.component(), step.rules(), condition, "", 0, message, false);
  }
}
