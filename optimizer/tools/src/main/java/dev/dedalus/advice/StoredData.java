package dev.dedalus.advice;

import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.SchemaChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Says whether a running protocol can take its data to an edited program. */
final class StoredData {
  private StoredData() {}

  static String describe(Plan before, Plan after) {
    DurableSchema stored = DurableSchema.of(before.placement());
    if (stored.relations().isEmpty()) {
      return "The protocol has no durable data.";
    }
    SchemaChange change = SchemaChange.between(stored, DurableSchema.of(after.placement()));
    List<String> reasons = new ArrayList<>(change.obstacles());
    if (!change.losses().isEmpty()) {
      reasons.add(
          "the rows of "
              + change.losses().keySet().stream()
                  .map(name -> "`" + name + "`")
                  .collect(Collectors.joining(", "))
              + " would be lost");
    }
    if (!reasons.isEmpty()) {
      return "Stored data cannot migrate, because "
          + String.join(", and ", reasons)
          + ". Deploy the edit as a new protocol.";
    }
    return "A live migration keeps all stored data."
        + (after.placement().shards() > 1 ? " Shards cannot merge again." : "");
  }
}
