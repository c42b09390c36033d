package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** How the logical nodes of each component are spread over availability zones. */
public record Zones(
    @JsonPropertyDescription(
            "With `Required`, a pod stays `Pending` unless it can run in a suitable zone. With"
                + " `Preferred`, the scheduler may choose any zone.")
        @Required
        Spread spread,
    @JsonPropertyDescription(
            "The number of zones to use. Logical nodes whose numbers are equal modulo `count` share"
                + " a zone. If omitted, each logical node of a component has a zone of its own.")
        @Nullable
        @Min(2)
        Integer count) {

  /** Whether the spreading is a constraint or a preference. */
  public enum Spread {
    Preferred,
    Required
  }
}
