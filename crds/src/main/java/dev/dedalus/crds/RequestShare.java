package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** The frequency and size of one request type. */
public record RequestShare(
    @JsonPropertyDescription("The name of the request, as the program declares it.") @Required
        String name,
    @JsonPropertyDescription(
            "The frequency of this request relative to the other entries. The shares need not add"
                + " up to 1.")
        @Default("1.0")
        @Min(value = 0, inclusive = false)
        double share,
    @JsonPropertyDescription(
            "The expected size, in bytes, of each of the request's fields of type `bytes` or"
                + " `string`.")
        @Default("16")
        @Min(0)
        @Max(1 << 20)
        int payloadBytes,
    @JsonInclude(JsonInclude.Include.NON_NULL)
        @JsonPropertyDescription(
            "If true, clients send this request with an idempotency key. That needs the transport `Http` or `Batches`.")
        @Nullable Boolean keyed) {}
