package dev.dedalus.operator;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.plan.PlanOutcome;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.plan.PlannerProtocol;
import dev.dedalus.operator.plan.ProtocolPlanner;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.ProgramChecker;
import dev.dedalus.operator.validate.ProgramChecks;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.plan.Goals;
import dev.dedalus.planner.search.CancellationToken;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/** The real check and plan search, run in this JVM and once for each distinct input. */
public final class PlanCache {
  private static final ProgramChecker CHECKER = new ProgramChecker();
  private static final Map<CheckRequest, CheckOutcome> CHECKS = new ConcurrentHashMap<>();
  private static final Map<Key, PlanOutcome> OUTCOMES = new ConcurrentHashMap<>();

  /** The goals are included because a search may use other goals than those in the hashed spec. */
  private record Key(
      String inputsHash,
      Goals goals,
      String nodeImage,
      OptionalInt routers,
      Optional<String> predecessor) {}

  private PlanCache() {}

  /** Returns checks that answer at once. */
  public static ProgramChecks checks() {
    return (_, request) -> Optional.of(CHECKS.computeIfAbsent(request, CHECKER::check));
  }

  /** A {@link PlanSearch} that finds the plans of library revision 1, as release 2 did. */
  public static PlanOutcome planFirstRevision(
      Validated.Valid valid,
      String nodeImage,
      OptionalInt routers,
      CancellationToken cancellation) {
    CheckRequest source =
        new CheckRequest(
            valid.source().manifest(), valid.source().configMap(), LibraryRevision.FIRST);
    return plan(
        new Validated.Valid(
            valid.spec(), source, valid.program(), valid.goals(), valid.inputsHash() + "/first"),
        nodeImage,
        routers,
        cancellation);
  }

  /** A {@link PlanSearch}. A search that is cancelled is not cached. */
  public static PlanOutcome plan(
      Validated.Valid valid,
      String nodeImage,
      OptionalInt routers,
      CancellationToken cancellation) {
    return OUTCOMES.computeIfAbsent(
        new Key(valid.inputsHash(), valid.goals(), nodeImage, routers, valid.predecessor()),
        key ->
            ProtocolPlanner.plan(
                CHECKER.read(valid.source()),
                new PlannerProtocol.Search(valid, nodeImage, routers),
                cancellation));
  }
}
