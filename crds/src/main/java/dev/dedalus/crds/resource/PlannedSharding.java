package dev.dedalus.crds.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** How a plan with several shards divides keys. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PlannedSharding(
    @JsonPropertyDescription(
            "The number of shards, a power of two. A later plan for the same data has as many"
                + " shards or more.")
        int shards,
    @JsonPropertyDescription("The name of the function that maps a key to its shard.")
        @Size(max = 64)
        String hash,
    @JsonPropertyDescription(
            "The `sharded by` column of each request, by name, and of each table, by"
                + " `component.table`. A later plan for the same data must not change it.")
        Map<String, String> keys) {
  @SuppressWarnings("NullAway") // a field that a document omits is null
  public PlannedSharding {
    keys = keys == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(keys));
  }
}
