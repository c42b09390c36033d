package dev.dedalus.operator.plan;

import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.plan.RecentFeatures;
import java.time.Duration;
import java.util.List;
import java.util.Set;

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
  private static final Set<String> RELEASED_TAGS = Set.of("0.1.0-SNAPSHOT", "0.4.0", "0.5.0");

  /**
   * Returns the rewrites that the node image lacks, if its tag names an earlier release than the
   * operator's.
   */
  public List<String> unsupportedRewrites() {
    String tag = tag(nodeImage);
    return RELEASED_TAGS.contains(tag) && !tag.equals(tag(operatorImage))
        ? RecentFeatures.REWRITES
        : List.of();
  }

  /** Whether the node image has all rewrites of a plan, as far as its tag tells. */
  boolean canReplay(PlanContent plan) {
    return unsupportedRewrites().stream()
        .noneMatch(rewrite -> plan.steps().stream().anyMatch(step -> step.startsWith(rewrite)));
  }

  private static String tag(String image) {
    return image.replaceFirst("@.*", "").replaceFirst(".*:", "");
  }
}
