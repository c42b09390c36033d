package dev.dedalus.admin.plan;

import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Optional;

/**
 * The program in the text of a plan whose data another program takes over. It may no longer compile
 * here, for example because one of its functions has been uninstalled.
 */
public record RecordedProgram(String planText) {
  /** Returns the logs whose replicas must be at one position before the next program starts. */
  public List<ReplicatedLog> logsBefore(CheckedProgram next) {
    return changeTo(next).map(RuleChange::logs).orElseGet(() -> ReplicatedLog.of(next));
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
