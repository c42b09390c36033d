package dev.dedalus.crds.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a change of the program must know about a plan's replicas. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PlannedReplication(
    @JsonPropertyDescription(
            "The tables that the program needs for consensus, as `component.relation`.")
        @Size(max = 2000)
        List<String> consensus,
    @JsonPropertyDescription(
            "A hash of the rules of each component that has several durable instances and declares"
                + " no log position. A change of these rules needs approval.")
        Map<String, String> unpositioned) {
  @SuppressWarnings("NullAway") // an absent field is null
  public PlannedReplication {
    consensus = consensus == null ? List.of() : List.copyOf(consensus);
    unpositioned =
        unpositioned == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(unpositioned));
  }
}
