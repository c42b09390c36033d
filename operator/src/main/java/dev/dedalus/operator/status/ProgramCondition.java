package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.validate.ProgramSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the condition {@code ProgramDiagnostics} to a status. */
final class ProgramCondition {
  private ProgramCondition() {}

  /** Without a valid spec, the last condition stays, because the last program keeps running. */
  static ProtocolStatus add(
      ProtocolStatus status, ProtocolStatus before, Optional<ProgramSummary> program, Instant now) {
    Conditions added = new Conditions(before.conditions(), status.observedGeneration(), now);
    program.ifPresentOrElse(
        checked -> add(checked, added),
        () -> before.condition(ConditionType.ProgramDiagnostics).ifPresent(added::retain));
    List<Condition> all = new ArrayList<>(status.conditions());
    all.addAll(added.all());
    return status.withConditions(all);
  }

  private static void add(ProgramSummary program, Conditions added) {
    String message =
        Stream.concat(program.refusals().stream(), program.warnings().stream())
            .collect(Collectors.joining("\n"));
    if (!message.isEmpty()) {
      Reason reason =
          program.refusals().isPresent() ? Reason.ProgramErrors : Reason.ProgramWarnings;
      added.add(ConditionType.ProgramDiagnostics, true, reason, message);
    }
  }
}
