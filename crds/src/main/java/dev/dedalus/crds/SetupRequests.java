package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;

/** Requests of one type that precede a workload. */
public record SetupRequests(
    @JsonPropertyDescription("The name of the request, as the program declares it.") @Required
        String name,
    @JsonPropertyDescription(
            "The number of requests. They take the values of their fields in order, so as"
                + " many requests as a key has values store each key once.")
        @Required
        @Min(0)
        @Max(10_000_000)
        int count) {}
