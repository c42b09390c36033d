package dev.dedalus.operator.status;

import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.tls.TlsReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds {@code status.tls}, {@code status.binding} and the condition {@code TlsReady} to a status.
 */
final class TlsCondition {
  private TlsCondition() {}

  /** Without a report, the status keeps what the previous one said. */
  static ProtocolStatus add(
      ProtocolStatus status, ProtocolStatus before, Optional<TlsReport> report, Instant now) {
    List<Condition> all = new ArrayList<>(status.conditions());
    if (report.isEmpty()) {
      before.conditions().stream()
          .filter(one -> one.type().equals(ConditionType.TlsReady.name()))
          .forEach(all::add);
      return status.withTls(before.tls(), all);
    }
    Reason reason = report.get().reason();
    Conditions added = new Conditions(before.conditions(), status.observedGeneration(), now);
    String message = report.get().message();
    if (reason == Reason.TlsUnconfirmed) {
      added.unknown(ConditionType.TlsReady, reason, message);
    } else {
      added.add(ConditionType.TlsReady, reason == Reason.MutualTls, reason, message);
    }
    all.addAll(added.all());
    ProtocolStatus withTls = status.withTls(report.get().summary().orElse(null), all);
    return report.get().binding().map(withTls::withBinding).orElse(withTls);
  }

  /** Returns a warning if a problem with certificates has just appeared. */
  static Optional<ProtocolEvent> warning(ProtocolStatus before, ProtocolStatus after) {
    return problem(after)
        .filter(_ -> problem(before).isEmpty())
        .map(problem -> new ProtocolEvent(true, problem.reason(), problem.message()));
  }

  private static Optional<Condition> problem(ProtocolStatus status) {
    return status.conditions().stream()
        .filter(one -> one.reason().equals(Reason.CertificateProblem.name()))
        .findFirst();
  }
}
