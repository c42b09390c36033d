package dev.dedalus.operator.validate;

import dev.dedalus.cost.CostFactors;
import dev.dedalus.crds.status.ProtocolStatus;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The autoscaler's inputs to the planner. The status holds the latest target. A plan records its
 * own target in readable form, as a suffix of the hash of its inputs.
 *
 * @param throughput in predicted requests per second; 0 asks for the best plan for {@code minPods}
 * @param shardsMax 0 in a target of an earlier release, which only the spec limits
 * @param routersMin 0 in a target of an earlier release
 * @param homes the number of routers with which the plan must start, because only those are the
 *     homes of idempotency keys; 0 if routers can be added in place
 * @param factors multiply the factors of the spec
 */
public record ScalingTarget(
    double throughput, int shardsMax, int routersMin, int homes, CostFactors factors) {
  /** The target with which a protocol starts. */
  public static final ScalingTarget NONE = new ScalingTarget(0, 0, 0);

  private static final Pattern SUFFIX =
      Pattern.compile(
          "[^/]*/([0-9]+\\.[0-9]+(?:E-?[0-9]+)?)(?:/s([0-9]{1,3})-r([0-9]{1,3}))?(?:/h([0-9]{1,3}))?"
              + "(?:/c[0-9a-f]+([^/]*))?");

  private static final Pattern FACTOR = Pattern.compile(",([^=,]+)=([0-9]{1,5}\\.[0-9]{1,20})");

  /** Creates a target without homes and factors. */
  public ScalingTarget(double throughput, int shardsMax, int routersMin) {
    this(throughput, shardsMax, routersMin, 0, CostFactors.NONE);
  }

  /** Returns the latest target of a protocol. */
  public static ScalingTarget of(ProtocolStatus status) {
    ProtocolStatus.Effective effective = status.effective();
    if (effective == null) {
      return NONE;
    }
    return new ScalingTarget(
        Objects.requireNonNullElse(effective.throughput(), 0.0),
        Objects.requireNonNullElse(effective.shardsMax(), 0),
        Objects.requireNonNullElse(effective.routersMin(), 0),
        Objects.requireNonNullElse(effective.homeRouters(), 0),
        CostFactors.from(Objects.requireNonNullElse(effective.costFactors(), Map.of())));
  }

  /** Returns the target that a hash of inputs includes. */
  public static ScalingTarget ofInputs(String inputsHash) {
    Matcher suffix = SUFFIX.matcher(inputsHash);
    if (!suffix.lookingAt()) {
      return NONE;
    }
    SortedMap<String, Double> factors = new TreeMap<>();
    FACTOR
        .matcher(Objects.requireNonNullElse(suffix.group(5), ""))
        .results()
        .forEach(factor -> factors.put(factor.group(1), Double.valueOf(factor.group(2))));
    return new ScalingTarget(
        Double.parseDouble(suffix.group(1)),
        Integer.parseInt(Objects.requireNonNullElse(suffix.group(2), "0")),
        Integer.parseInt(Objects.requireNonNullElse(suffix.group(3), "0")),
        Integer.parseInt(Objects.requireNonNullElse(suffix.group(4), "0")),
        new CostFactors(factors));
  }

  /** Returns this target with another number of homes. */
  public ScalingTarget withHomes(int routers) {
    return new ScalingTarget(throughput, shardsMax, routersMin, routers, factors);
  }

  /** Returns this target with other cost factors. */
  public ScalingTarget withFactors(CostFactors others) {
    return new ScalingTarget(throughput, shardsMax, routersMin, homes, others);
  }

  /**
   * A target of an earlier release keeps its suffix, so that its plan needs no new search.
   *
   * @param costsHash identifies the predictions that the factors correct
   */
  String suffix(String costsHash) {
    StringBuilder suffix = new StringBuilder("/" + throughput);
    suffix.append(shardsMax == 0 ? "" : "/s" + shardsMax + "-r" + routersMin);
    suffix.append(homes == 0 ? "" : "/h" + homes);
    suffix.append(factors.equals(CostFactors.NONE) ? "" : "/c" + costsHash);
    factors.byName().forEach((name, factor) -> suffix.append("," + name + "=" + factor));
    return suffix.toString();
  }
}
