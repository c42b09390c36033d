package dev.dedalus.admin.plan;

import dev.dedalus.placement.LocalWatermarks;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.ChangedDeadlines;
import dev.dedalus.plan.Conversion;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The program in the text of a plan whose data another program takes over. It may no longer compile
 * here, for example because one of its functions has been uninstalled.
 */
public record RecordedProgram(String planText) {
  /** Returns the logs whose replicas must be at one position before the next program starts. */
  public List<ReplicatedLog> logsBefore(CheckedProgram next) {
    return changeTo(next)
        .map(RuleChange::logs)
        .orElseGet(() ->
            ReplicatedLog.of(next).stream().flatMap(log -> log.underFormerNames(next)).toList());
  }

  /**
   * Returns the conversion with which the next program restores a backup of this one.
   *
   * @param accepted the deadlines that may be due, as in {@code spec.plan.discard}
   * @throws IOException if a table cannot be converted, or that cannot be decided
   */
  public Conversion conversionTo(CheckedProgram next, Collection<String> accepted)
      throws IOException {
    DurableSchema after = DurableSchema.of(Placement.asWritten(next));
    CheckedProgram recorded;
    try {
      recorded = PlanJson.readProgram(planText);
    } catch (PlanFormatException other) {
      if (after.declaresMigration()) {
        throw new IOException(
            "the tables of the backup cannot be compared with the new ones, because its program"
                + " does not compile; install its custom functions: "
                + other.getMessage(),
            other);
      }
      return Conversion.NONE;
    }
    DurableSchema before = DurableSchema.of(Placement.asWritten(recorded));
    Optional<String> refusal = SchemaChange.restoreRefusal(before, after);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    Conversion conversion = SchemaChange.between(before, after).conversion();
    for (String changed : conversion.discard()) {
      if (after.relations().containsKey(changed) && localWatermarks().contains(changed)) {
        throw new IOException(
            "the declaration of "
                + changed
                + " has changed, but the backup has rows of it from each partition, which only"
                + " the original `key` and `keep` can merge; restore with the backup's declaration");
      }
    }
    return ChangedDeadlines.since(recorded)
        .addTo(
            new Conversion(
                Set.of(),
                conversion.tables(),
                conversion.cloned(),
                conversion.addsReplicas(),
                List.of()),
            next,
            accepted);
  }

  private List<String> localWatermarks() throws IOException {
    try {
      Placement placement = PlanJson.read(planText).placement();
      return placement.parts().stream()
          .flatMap(part ->
              LocalWatermarks.of(placement, part).keySet().stream()
                  .map(name -> DurableSchema.name(part.component(), name)))
          .toList();
    } catch (PlanFormatException invalid) {
      throw new IOException(
          "the plan of the backup cannot be read: " + invalid.getMessage(), invalid);
    }
  }

  /** Returns the change to the next program, or empty if the recorded one does not compile. */
  public Optional<RuleChange> changeTo(CheckedProgram next) {
    try {
      return Optional.of(new RuleChange(PlanJson.readProgram(planText), next));
    } catch (PlanFormatException other) {
      return Optional.empty();
    }
  }
}
