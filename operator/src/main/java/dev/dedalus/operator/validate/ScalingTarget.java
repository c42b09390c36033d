package dev.dedalus.operator.validate;

import dev.dedalus.crds.status.ProtocolStatus;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The autoscaler's inputs to the planner. The status holds the latest target. A plan records its
 * own target in readable form, as a suffix of the hash of its inputs.
 *
 * @param throughput in predicted requests per second; 0 asks for the best plan for {@code minPods}
 * @param shardsMax 0 in a target of an earlier release, which only the spec limits
 * @param routersMin 0 in a target of an earlier release
 */
public record ScalingTarget(double throughput, int shardsMax, int routersMin) {
  /** The target with which a protocol starts. */
  public static final ScalingTarget NONE = new ScalingTarget(0, 0, 0);

  private static final Pattern SUFFIX =
      Pattern.compile("[^/]*/([0-9]+\\.[0-9]+(?:E-?[0-9]+)?)(?:/s([0-9]{1,3})-r([0-9]{1,3}))?");

  /** Returns the latest target of a protocol. */
  public static ScalingTarget of(ProtocolStatus status) {
    ProtocolStatus.Effective effective = status.effective();
    if (effective == null || effective.throughput() == null) {
      return NONE;
    }
    return new ScalingTarget(
        effective.throughput(),
        Objects.requireNonNullElse(effective.shardsMax(), 0),
        Objects.requireNonNullElse(effective.routersMin(), 0));
  }

  /** Returns the target that a hash of inputs includes. */
  public static ScalingTarget ofInputs(String inputsHash) {
    Matcher suffix = SUFFIX.matcher(inputsHash);
    if (!suffix.lookingAt()) {
      return NONE;
    }
    return new ScalingTarget(
        Double.parseDouble(suffix.group(1)),
        Integer.parseInt(Objects.requireNonNullElse(suffix.group(2), "0")),
        Integer.parseInt(Objects.requireNonNullElse(suffix.group(3), "0")));
  }

  /** A target of an earlier release keeps its suffix, so that its plan needs no new search. */
  String suffix() {
    return "/" + throughput + (shardsMax == 0 ? "" : "/s" + shardsMax + "-r" + routersMin);
  }
}
