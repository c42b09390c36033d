package dev.dedalus.operator.plan;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.plan.RecentFeatures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The installation's settings that affect plans and the objects built from them.
 *
 * @param nodeImage of nodes and routers of new plans; plans that run keep theirs
 * @param operatorImage of the Jobs that take and restore backups
 * @param planningBudget after which a plan counts as too expensive
 * @param platform what the cluster is
 * @param refusesOpenProtocols whether no protocol may start open or become open
 */
public record OperatorSettings(
    String nodeImage,
    String operatorImage,
    Duration planningBudget,
    Platform platform,
    boolean refusesOpenProtocols) {
  private static final Pattern GATED_STEP =
      Pattern.compile("(?:asymmetric|state-machine|keyed)-decoupling of (\\S+) into (\\S+)");

  /**
   * Returns the rewrites that the node image may lack, and {@link RecentFeatures#DURABLE_GATES}.
   * Only the operator's own tag shows that the image is not of an earlier release; a digest or
   * another tag could name any image.
   */
  public List<String> unsupportedRewrites() {
    return tag(nodeImage).isPresent() && tag(nodeImage).equals(tag(operatorImage))
        ? List.of()
        : Stream.concat(RecentFeatures.REWRITES.stream(), Stream.of(RecentFeatures.DURABLE_GATES))
            .toList();
  }

  /** Whether the node image has all rewrites and gates of a plan, as far as its tag tells. */
  boolean canReplay(PlanContent plan) {
    return unsupportedRewrites().stream()
        .noneMatch(name ->
            name.equals(RecentFeatures.DURABLE_GATES)
                ? hasDurableGate(plan)
                : plan.steps().stream().anyMatch(step -> step.startsWith(name)));
  }

  /** A part at a gate is never decoupled again, so the step names both parts as they run. */
  private static boolean hasDurableGate(PlanContent plan) {
    return plan.steps().stream()
        .map(GATED_STEP::matcher)
        .filter(Matcher::matches)
        .flatMap(step -> Stream.of(step.group(1), step.group(2)))
        .anyMatch(name ->
            plan.components().stream()
                .anyMatch(part -> part.name().equals(name) && part.hasLogs()));
  }

  private static Optional<String> tag(String image) {
    String name = image.replaceFirst("@.*", "").replaceFirst(".*/", "");
    return Optional.of(name.indexOf(':'))
        .filter(colon -> colon >= 0)
        .map(colon -> name.substring(colon + 1));
  }
}
