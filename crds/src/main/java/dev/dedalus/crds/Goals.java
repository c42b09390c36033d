package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/**
 * The goals for which the planner optimizes.
 *
 * <p>An absent {@code autoscale} is not serialized, so that it does not change the hash of the
 * inputs.
 */
@ValidationRule(
    value = "!has(self.autoscale) || (!has(self.throughput) && !has(self.maxPods))",
    message = "autoscale cannot be combined with throughput or maxPods: remove those fields")
public record Goals(
    @JsonPropertyDescription(
            "The required throughput, in requests per second. The planner chooses the plan with"
                + " the fewest pods that it predicts to reach this rate with no node more than 70%"
                + " busy. If there is no such plan, the protocol stalls with the reason"
                + " `GoalUnreachable`.")
        @Nullable
        @Min(value = 0, inclusive = false)
        Double throughput,
    @JsonPropertyDescription(
            "The maximum number of pods, including routers. Without `throughput`, the planner"
                + " chooses the plan with the highest predicted throughput within this budget. The"
                + " planner adds pods only if they raise the throughput. More pods can divide a"
                + " program that declares `sharded by` into more shards. Shards never merge, even if you"
                + " lower this value again.")
        @Nullable
        @Min(1)
        @Max(10_000)
        Integer maxPods,
    @JsonPropertyDescription(
            "The maximum number of cores that all pods together are predicted to use, such as `8`,"
                + " `0.5` or `500m`. This is a budget for the planner, and sets no CPU limit on"
                + " any pod.")
        @Nullable
        @Quantity
        @Pattern("[0-9]+(\\.[0-9]+)?|[0-9]+m")
        String maxCpu,
    @JsonPropertyDescription(
            "The maximum number of network hops that rewrites may add to the path of a request,"
                + " compared with the unoptimized program. Use it to bound latency. If omitted,"
                + " there is no limit.")
        @Nullable
        @Min(0)
        @Max(1_000)
        Integer maxAddedHops,
    @JsonPropertyDescription(
            "How requests enter the protocol. With `Routers`, the routers send each request"
                + " directly to the parts that read it. With `Relay`, the receiving component"
                + " forwards requests to its other parts, which adds a hop.")
        @Default("Routers")
        Entry entry,
    @JsonPropertyDescription(
            "Enables autoscaling. The operator adds pods where they are saturated and removes idle"
                + " ones. It changes the nodes by live migration. Autoscaling requires"
                + " `spec.durability.mode: Log`, and cannot be combined with `throughput` or"
                + " `maxPods`.")
        @Nullable
        @JsonInclude(JsonInclude.Include.NON_NULL)
        Autoscale autoscale) {

  /** The range of pods within which the autoscaler works. */
  @ValidationRule(
      value = "self.maxPods >= self.minPods",
      message = "maxPods must be at least minPods: raise maxPods")
  public record Autoscale(
      @JsonPropertyDescription(
              "The initial pod budget, including routers. The protocol starts with the best plan"
                  + " for this number of pods.")
          @Required
          @Min(1)
          @Max(10_000)
          int minPods,
      @JsonPropertyDescription(
              "The maximum number of pods, including routers. It must be at least `minPods`. The"
                  + " autoscaler never exceeds it.")
          @Required
          @Min(1)
          @Max(10_000)
          int maxPods,
      @JsonPropertyDescription(
              "The largest number of shards into which the autoscaler may split a program that"
                  + " declares `sharded by`. The default is 16, and a value is rounded down to a"
                  + " power of two. The number of shards never falls, so lowering this limit only"
                  + " prevents further splits.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable
          @Min(1)
          @Max(64)
          Integer maxShards) {
    /** Not a default of the schema, which would change the inputs of stored protocols. */
    public static final int SHARDS_MAX_DEFAULT = 16;

    /** Returns {@link #maxShards}, or its default. */
    public int shardsLimit() {
      return maxShards == null ? SHARDS_MAX_DEFAULT : maxShards;
    }
  }

  /** How requests enter the protocol. */
  public enum Entry {
    Routers,
    Relay
  }
}
