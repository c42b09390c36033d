package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** The values of one field of a workload's requests. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WorkloadField(
    @JsonPropertyDescription(
            "The number of distinct values. The default is 10,000 for a string or a shard"
                + " key, and 1,000 for an integer. Values of type `bytes` do not recur by default.")
        @Min(1)
        @Max(10_000_000)
        @Nullable Integer values,
    @JsonPropertyDescription(
            "The skew of the `values`, as the exponent of a Zipfian distribution, such as"
                + " 0.99. If omitted, all values are equally frequent.")
        @Min(0)
        @Max(4)
        @Nullable Double zipf,
    @JsonPropertyDescription("If true, each request has a new value, as with the id of an order.")
        @Nullable Boolean unique,
    @JsonPropertyDescription(
            "The column of an earlier reply whose value the field takes, such as a token. The"
                + " request's other fields repeat those of the request that got this reply.")
        @Nullable String from) {}
