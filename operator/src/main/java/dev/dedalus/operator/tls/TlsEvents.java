package dev.dedalus.operator.tls;

import dev.dedalus.crds.status.EventReason;
import dev.dedalus.operator.apply.ProtocolEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives Kubernetes events from a step. The creation of a protocol causes none. */
final class TlsEvents {
  private TlsEvents() {}

  static List<ProtocolEvent> of(TlsOutcome outcome) {
    List<ProtocolEvent> events = new ArrayList<>();
    ModeSwitch was = outcome.before().peers();
    ModeSwitch is = outcome.state().peers();
    if (was.mode().isPresent() && !was.mode().equals(is.mode())) {
      String message = "the pods' TLS mode changes from " + was.text() + " to " + is.text();
      events.add(new ProtocolEvent(EventReason.TlsModeChanged, message));
    }
    Optional<Integer> revision = outcome.before().token().map(TokenRotation::revision);
    outcome
        .state()
        .token()
        .filter(token -> revision.filter(old -> old != token.revision()).isPresent())
        .ifPresent(token ->
            events.add(
                new ProtocolEvent(
                    EventReason.TokenRotated,
                    "the binding has the token of revision " + token.revision())));
    CaRotation before = outcome.before().rotation();
    CaRotation after = outcome.state().rotation();
    if (before.bundle().isEmpty()) {
      return events;
    }
    if (after.next().isPresent() && !after.next().equals(before.next())) {
      String message = "a new CA is in the trust bundle; it signs nothing yet";
      events.add(new ProtocolEvent(EventReason.CaReplacementStarted, message));
    }
    if (!after.active().equals(before.active())) {
      List<String> late = outcome.fleet().notTrusting(after.active().authorities());
      String message = "the new CA signs the certificates";
      String forced = ", because the old ones would expire; it is not yet trusted by ";
      events.add(
          new ProtocolEvent(
              !late.isEmpty(),
              EventReason.CaSigning,
              late.isEmpty() ? message : message + forced + TlsReport.list(late, ", ")));
    }
    if (!before.previous().isEmpty() && after.previous().isEmpty()) {
      events.add(new ProtocolEvent(EventReason.CaReplaced, "the old CA is no longer trusted"));
    }
    if (!outcome.renewed().isEmpty()) {
      List<String> secrets = outcome.renewed().stream().distinct().toList();
      String message = "new certificates are in the Secrets " + TlsReport.list(secrets, ", ");
      events.add(new ProtocolEvent(EventReason.CertificatesIssued, message));
    }
    return events;
  }
}
