package dev.dedalus.rewrite;

import dev.dedalus.analysis.FirstStepLoss;
import dev.dedalus.analysis.GateRecovery;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Placement;
import java.util.List;
import java.util.Optional;

/** Lists all rewrites, and applies a step with the rewrite that it names. */
public final class RewriteCatalogue {
  private static final List<Rewrite> ALL =
      List.of(
          new Relay(),
          new Factoring(),
          new Naming(),
          new Sharing(),
          new Projection(),
          new Splitting(),
          new Inlining(),
          new MutuallyIndependentDecoupling(),
          new RoleDecoupling(),
          new FunctionalDecoupling(),
          new MonotoneDecoupling(),
          new BothMonotoneDecoupling(),
          new StateMachineDecoupling(),
          new AsymmetricDecoupling(),
          new KeyedDecoupling(),
          new JointDecoupling(),
          new CoHashPartitioning(),
          new WatermarkPartitioning(),
          new PartialPartitioning(),
          new AnyPartitioning(),
          new ShardingRewrite(),
          new ShardPartitioning());

  private RewriteCatalogue() {}

  /** All rewrites, in the order in which explanations list them and the planner tries them. */
  public static List<Rewrite> all() {
    return ALL;
  }

  /** Finds a rewrite by its name. */
  public static Optional<Rewrite> find(String name) {
    return ALL.stream().filter(rewrite -> rewrite.name().equals(name)).findFirst();
  }

  /** Whether the rewrite with this name is of a kind, such as {@link Rewrite.Partitioning}. */
  public static boolean is(String name, Class<? extends Rewrite> kind) {
    return find(name).filter(kind::isInstance).isPresent();
  }

  /**
   * Completes a step, for example with inferred keys, and applies it if its precondition holds.
   *
   * @param number the number of the step in its plan, from 1
   */
  public static RewriteResult apply(Placement placement, Step step, int number) {
    RewriteResult result = applyStored(placement, step, number);
    return result instanceof RewriteResult.Applied(Placement after, AppliedStep applied)
        ? FirstStepLoss.check(after)
            .map(violation -> refusal(applied, violation, after))
            .<RewriteResult>map(RewriteResult.Refused::new)
            .orElse(result)
        : result;
  }

  /**
   * Applies a step of a stored plan, which need not satisfy {@link FirstStepLoss}. Earlier releases
   * did not check that condition, and a refusal would lock their data away.
   */
  public static RewriteResult applyStored(Placement placement, Step step, int number) {
    Optional<Rewrite> rewrite = find(step.rewrite());
    if (rewrite.isEmpty()) {
      return wrongStep(step, "there is no rewrite \"" + step.rewrite() + "\"");
    }
    boolean isForShards =
        rewrite.get() instanceof ShardingRewrite || rewrite.get() instanceof ShardPartitioning;
    if (!isForShards && placement.shards() > 1) {
      return wrongStep(
          step, "a sharded plan allows only shard-partitioning: remove this step or the sharding");
    }
    if (!isForShards && step.shards() != 1) {
      return wrongStep(step, "only the sharding step takes \"shards\": remove the field");
    }
    if (!(rewrite.get() instanceof JointDecoupling) && !step.links().equals(Step.Links.NONE)) {
      return wrongStep(step, "only joint-decoupling takes \"divided\", \"pushed\" and \"routed\"");
    }
    Optional<Refusal> clock =
        isForShards ? Optional.empty() : ClockReaders.beforeStep(placement, step);
    if (clock.isPresent()) {
      return new RewriteResult.Refused(clock.get());
    }
    Step complete = rewrite.get().complete(placement, step);
    return switch (rewrite.get().precondition(placement, complete)) {
      case Refusal refusal ->
          new RewriteResult.Refused(GeneratedRuleNames.annotate(refusal, placement));
      case Evidence evidence ->
          outcome(
              placement,
              rewrite.get().rewrite(placement, complete, number),
              new AppliedStep(complete, evidence));
    };
  }

  private static Refusal refusal(AppliedStep applied, Violation violation, Placement after) {
    return GeneratedRuleNames.replace(
        RefusedException.of(applied.step(), violation).refusal(), after);
  }

  private static RewriteResult wrongStep(Step step, String message) {
    return new RewriteResult.Refused(RefusedException.wrongStep(step, message).refusal());
  }

  /** No later step changes the rules that these conditions concern. */
  private static Optional<Violation> checkNewGate(Placement before, Placement after) {
    return after.gates().size() > before.gates().size()
        ? GateRecovery.check(after, after.gates().getLast())
        : Optional.empty();
  }

  private static RewriteResult outcome(Placement before, Placement after, AppliedStep applied) {
    if (after.shards() > 1) {
      // Each shard derives its own readiness from all of its rows.
      return new RewriteResult.Applied(after, applied);
    }
    return Readiness.check(after)
        .or(() -> StopDelay.check(after))
        .or(() -> ReportedSignals.check(after))
        .or(() -> checkNewGate(before, after))
        .map(violation -> refusal(applied, violation, after))
        .or(() -> ClockReaders.afterStep(before, applied.step(), after))
        .<RewriteResult>map(RewriteResult.Refused::new)
        .orElseGet(() -> new RewriteResult.Applied(after, applied));
  }
}
