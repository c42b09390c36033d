package dev.dedalus.equivalence.protocols;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.equivalence.ConstructProgramText;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Replay;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.planner.search.RandomSteps;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** A random program, with random goals and costs so that the planner needs different rewrites. */
record RandomProblem(String text, CheckedProgram program, Goals goals, MachineProfile profile) {
  private static final int TRIES = 40;
  private static final int STEPS_MAX = 4;

  /** Messages cost almost nothing. */
  private static final MachineProfile FAST_NETWORK =
      new MachineProfile(0.1, 0.01, 0, 1, 0, 0, 0.01, 300, 1);

  /**
   * One seed in ten takes the less regular rules of {@link ConstructProgramText}, if they compile.
   */
  static RandomProblem of(long seed) {
    String text =
        Optional.of(seed)
            .filter(_ -> seed % 10 == 9)
            .map(ConstructProgramText::of)
            .filter(rules -> CertificateChecker.compile(rules, Map.of()).isPresent())
            .orElseGet(() -> ProtocolText.of(seed));
    CheckedProgram program = Programs.checked(text);
    SplittableRandom random = new SplittableRandom(~seed);
    return new RandomProblem(
        text,
        random.nextInt(4) == 0 ? program.ephemeral() : program.logged(),
        goals(random),
        random.nextBoolean() ? MachineProfile.SHIPPED : FAST_NETWORK);
  }

  private static Goals goals(SplittableRandom random) {
    int pods = random.nextInt(10, 21);
    return switch (random.nextInt(16)) {
      case 0 -> Aims.relay(pods);
      case 1 -> Aims.withPods(Aims.throughput(random.nextInt(50_000, 500_000)), pods);
      case 2 -> Aims.without(Aims.pods(pods), "co-hash-partitioning");
      case 3 -> Aims.withHops(Aims.pods(pods), random.nextInt(2));
      default -> Aims.pods(pods);
    };
  }

  /** Returns the best plan, even if it misses the goals. */
  Plan plan() {
    return planOf(
        Planner.plan(
            program, Workload.equalShares(program), goals, profile, CancellationToken.NONE));
  }

  private static Plan planOf(PlanResult result) {
    return switch (result) {
      case PlanResult.Planned planned -> planned.plan();
      case PlanResult.Unreachable unreachable -> unreachable.best();
      case PlanResult.StepRefused refused -> throw new AssertionError(refused);
    };
  }

  /** Returns a plan of random admissible steps, most of which a search would find unprofitable. */
  Plan arbitraryPlan(SplittableRandom random) {
    Replay replay = Replay.start(program);
    RandomSteps steps = new RandomSteps(replay.placement(), random);
    for (int i = 0; i < TRIES && replay.steps().size() < STEPS_MAX; i++) {
      if (replay.then(varied(steps.next(), random)) instanceof Replay.Followed(Replay next)) {
        replay = next;
        steps = new RandomSteps(replay.placement(), random);
      }
    }
    return planOf(
        Planner.follow(program, Workload.equalShares(program), Goals.NONE, replay.plainSteps()));
  }

  private static Step varied(Step step, SplittableRandom random) {
    if (step.into().isPresent() && random.nextInt(4) == 0) {
      return Step.moving("role-decoupling", step.component(), step.rules(), step.into().get());
    }
    if (step.rewrite().equals("asymmetric-decoupling") && random.nextBoolean()) {
      return Step.moving(
          "keyed-decoupling", step.component(), step.rules(), step.into().orElseThrow());
    }
    return step.rewrite().equals("co-hash-partitioning") && random.nextBoolean()
        ? Step.partitioning(
            "watermark-partitioning", step.component(), step.keys(), step.partitions())
        : step;
  }
}
