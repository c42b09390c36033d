package dev.dedalus.operator.plan;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.certificate.Certificate;
import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.crds.Goals.Autoscale;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.operator.build.PlanConfigMap;
import dev.dedalus.operator.validate.FindingMessage;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.GoalBounds;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.syntax.Finding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Searches the plan of a spec, as {@code dedalus plan} does. */
public final class ProtocolPlanner {
  private ProtocolPlanner() {}

  /**
   * The outcome.
   *
   * @param reading of a valid spec
   * @throws dev.dedalus.planner.search.PlanningStoppedException if patience was over before the
   *     search was
   */
  public static PlanOutcome plan(
      ReadResult reading, PlannerProtocol.Search request, CancellationToken cancellation) {
    ScalingTarget target = request.target();
    OptionalInt routers = request.routers();
    Inputs inputs = inputs(reading, request.goals(), target.factors());
    PlanningOutcome planning =
        request
            .predecessor()
            .flatMap(ProtocolPlanner::unpack)
            .flatMap(running -> PlanningOutcome.successor(reading, inputs, running, cancellation))
            .map(PlanningOutcome::new)
            .orElseGet(() -> search(reading, request.goals(), target.factors(), cancellation));
    if (!planning.findings().isEmpty()) {
      Finding finding = planning.findings().getFirst();
      Reason reason = planning.plan().isPresent() ? Reason.GoalUnreachable : Reason.ProgramInvalid;
      return new PlanOutcome.Failed(reason, FindingMessage.of(finding));
    }
    Plan found = planning.plan().orElseThrow();
    Plan plan =
        routers.isPresent()
            ? found.withRouters(routers.getAsInt())
            : withHomes(reading, found, target);
    PlanOutcome outcome = outcome(plan, PlanJson.write(plan), request.nodeImage());
    if (target.throughput() > 0 && outcome instanceof PlanOutcome.Made(var content, var packed)) {
      double reached =
          Math.min(
              target.throughput(), GoalBounds.UTILISATION * plan.predicted().throughputPerSecond());
      return new PlanOutcome.Made(content.withTarget(reached), packed);
    }
    return outcome;
  }

  private static Optional<Plan> unpack(String packed) {
    try {
      return Optional.of(
          PlanFile.read(
              new ByteArrayInputStream(Base64.getDecoder().decode(packed)), "the running plan"));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Adds as many of the target's homes as the spec allows beside the nodes of a plan. */
  private static Plan withHomes(ReadResult reading, Plan plan, ScalingTarget target) {
    Autoscale range = range(reading);
    int room = range == null ? 0 : range.maxPods() - plan.placement().nodes().size();
    int homes = Math.min(target.homes(), Math.min(room, plan.goals().routersMax()));
    return homes > plan.routers()
        ? Planner.reestimate(
            plan.withRouters(homes),
            plan.workload(),
            plan.goals(),
            inputs(reading, plan.goals(), target.factors()).profile())
        : plan;
  }

  private static @Nullable Autoscale range(ReadResult reading) {
    return reading.manifest().orElseThrow().protocol().spec().goals().autoscale();
  }

  /**
   * A plan for the goals. Where the operator has chosen the throughput, there are never fewer pods
   * than there may be, and if the most are not enough, all of these.
   */
  private static PlanningOutcome search(
      ReadResult reading, Goals goals, CostFactors factors, CancellationToken cancellation) {
    Inputs inputs = inputs(reading, goals, factors);
    MachineProfile profile = inputs.profile();
    PlanningOutcome found = PlanningOutcome.searchWithoutSpare(reading, inputs, cancellation);
    Autoscale range = range(reading);
    if (range == null || goals.throughputPerSecond().isEmpty() || found.plan().isEmpty()) {
      return found.withSpareRouter(profile);
    }
    int pods = found.findings().isEmpty() ? found.plan().get().predicted().pods() : range.maxPods();
    if (found.findings().isEmpty() && pods >= range.minPods()) {
      // A spare router would keep the protocol from returning to its minimum size.
      return pods == range.minPods() ? found : found.withSpareRouter(profile);
    }
    Goals most = goals.within(OptionalDouble.empty(), Math.max(pods, range.minPods()));
    return PlanningOutcome.search(reading, inputs(reading, most, factors), cancellation);
  }

  private static Inputs inputs(ReadResult reading, Goals goals, CostFactors factors) {
    Inputs read = reading.inputs().orElseThrow();
    MachineProfile profile = read.profile().withFactors(read.profile().factors().times(factors));
    return new Inputs(read.name(), read.program(), read.workload(), goals, profile);
  }

  /** What is applied: a plan whose certificate holds, and that fits into a ConfigMap. */
  static PlanOutcome outcome(Plan plan, String text, String nodeImage) {
    if (CertificateChecker.check(text) instanceof Certificate.Fails fails) {
      return new PlanOutcome.Failed(
          Reason.NotCertified,
          "plan "
              + plan.hash()
              + ", step "
              + fails.step()
              + ", failed the certificate check: "
              + fails.sentence()
              + "; please report this internal error");
    }
    String packed = PlanConfigMap.pack(text);
    PlanContent content = PlanContents.of(plan, text, nodeImage);
    int bytes = PlanConfigMap.bytes(content, packed);
    if (bytes > PlanConfigMap.BYTES_MAX) {
      return new PlanOutcome.Failed(
          Reason.PlanTooLarge,
          "the plan has "
              + bytes
              + " bytes when compressed, including its node addresses, but a ConfigMap holds "
              + PlanConfigMap.BYTES_MAX
              + ": make the program smaller");
    }
    return new PlanOutcome.Made(content, packed);
  }
}
