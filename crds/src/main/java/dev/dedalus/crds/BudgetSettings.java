package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.dedalus.evaluate.RequestBudget;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The budget of a request, as a manifest raises it. */
public record BudgetSettings(
    @JsonPropertyDescription(
            "The work that a request may do, in millions of units. If omitted, it is 10. The work"
                + " limit of a step rises in proportion.")
        @Min(10)
        @Max(1_000_000)
        @Nullable Integer workMillions,
    @JsonPropertyDescription(
            "The size of the values that a request may create, in MiB. If omitted, it is 64. The"
                + " values must also fit in the memory of the pods.")
        @Min(64)
        @Max(1_048_576)
        @Nullable Integer mebibytes) {
  /** Returns the budget of a spec, with defaults for whatever it omits. */
  public static RequestBudget of(ProtocolSpec spec) {
    BudgetSettings given =
        Objects.requireNonNullElse(spec.requestBudget(), new BudgetSettings(null, null));
    return new RequestBudget(
        given.workMillions == null
            ? RequestBudget.STANDARD.work()
            : given.workMillions * 1_000_000L,
        given.mebibytes == null ? RequestBudget.STANDARD.bytes() : given.mebibytes * (1L << 20));
  }
}
