package dev.dedalus.operator.tls;

import dev.dedalus.admin.health.PeerTlsMode;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.crds.status.TlsSummary;
import dev.dedalus.operator.build.Ports;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the status says about a protocol's TLS.
 *
 * @param summary empty if the protocol uses no certificate and no rules
 * @param binding the Secret for clients; empty unless it matches the state
 * @param reason of the condition {@code TlsReady}
 * @param nextCheck the delay until the next step; no informer reports the passing of time or a
 *     pod's reload
 */
public record TlsReport(
    Optional<TlsSummary> summary,
    Optional<String> binding,
    Reason reason,
    String message,
    Optional<Duration> nextCheck) {
  /** While the pods must confirm a step, or a user must correct a problem. */
  static final Duration WAITING = Duration.ofSeconds(10);

  /** While there are keys of the token issuer or Secrets of the user to follow. */
  static final Duration FOLLOWING = Duration.ofMinutes(1);

  static final Duration IDLE = Duration.ofMinutes(5);

  private static final String DISABLED = "spec.tls.peers is Disabled, so pods send plaintext";
  private static final int SHOWN_MAX = 3;

  /** The report for a protocol that needs nothing. */
  static final TlsReport OFF =
      new TlsReport(
          Optional.empty(), Optional.empty(), Reason.TlsDisabled, DISABLED, Optional.empty());

  /** The report while the state cannot be read or written. */
  static TlsReport refused(Optional<TlsSummary> last, String problem) {
    return new TlsReport(
        last, Optional.empty(), Reason.CertificateProblem, problem, Optional.of(WAITING));
  }

  static TlsReport of(TlsNames names, TlsOutcome outcome, Instant now) {
    Optional<TlsSummary> summary = Optional.of(summary(names, outcome));
    List<String> problems = problems(outcome, now);
    Verdict verdict =
        problems.isEmpty()
            ? verdict(outcome)
            : new Verdict(Reason.CertificateProblem, list(problems, "; "));
    Optional<String> replacement = replacement(names, outcome, now);
    boolean isWaiting =
        switch (verdict.reason()) {
          case CertificateProblem, TlsSwitching -> true;
          default ->
              outcome.isDeliveringRenewal()
                  || (outcome.state().token().filter(TokenRotation::inProgress).isPresent()
                      && previousTokenExpiry(outcome).isEmpty())
                  || (replacement.isPresent() && !isGivingNotice(outcome, now));
        };
    return new TlsReport(
        summary,
        Optional.of(names.binding()).filter(_ -> outcome.publication().hasBinding()),
        verdict.reason(),
        verdict.message() + replacement.map(text -> "; " + text).orElse(""),
        Optional.of(nextCheck(outcome, verdict.reason(), isWaiting, now)));
  }

  private record Verdict(Reason reason, String message) {}

  private static Verdict verdict(TlsOutcome outcome) {
    Fleet fleet = outcome.fleet();
    ModeSwitch peers = outcome.state().peers();
    if (!outcome.state().settings().encryptsPeers()) {
      return peers.mode().isEmpty()
          ? new Verdict(Reason.TlsDisabled, DISABLED)
          : switching("plaintext", peers, fleet);
    }
    boolean isSilent =
        fleet.pods().stream().allMatch(pod -> pod.answer() instanceof TlsStatus.Silent);
    if (isSilent) {
      return new Verdict(
          Reason.TlsUnconfirmed,
          "no pod has reported its TLS mode to the operator on port " + Ports.HEALTH);
    }
    // A pod that is restarting reads the stored mode, so it does not count against it.
    boolean isRequired =
        peers.is(PeerTlsMode.REQUIRE)
            && fleet.pods().stream()
                .filter(pod -> !(pod.answer() instanceof TlsStatus.Silent))
                .allMatch(pod ->
                    pod.peers().filter(port -> port.mode() == PeerTlsMode.REQUIRE).isPresent());
    return isRequired
        ? new Verdict(Reason.MutualTls, "pods accept only mutual TLS from each other")
        : switching("mutual TLS", peers, fleet);
  }

  private static Verdict switching(String target, ModeSwitch peers, Fleet fleet) {
    List<String> late = peers.mode().map(fleet::notInMode).orElse(List.of());
    String awaited;
    if (!late.isEmpty()) {
      awaited = list(late, ", ") + " to report this mode";
    } else if (!fleet.isFullyMounted()) {
      awaited = "a rolling update to mount the certificates";
    } else {
      awaited = "the pods' connections to be replaced";
    }
    return new Verdict(
        Reason.TlsSwitching,
        "switching to %s, now in mode %s; waiting for %s".formatted(target, peers.text(), awaited));
  }

  private static List<String> problems(TlsOutcome outcome, Instant now) {
    List<String> problems = new ArrayList<>(outcome.problems());
    for (PodReport pod : outcome.fleet().pods()) {
      pod.error().ifPresent(error -> problems.add(pod.name() + " has not reloaded: " + error));
      pod.served()
          .map(TlsStatus.Certificate::notAfter)
          .filter(expiry -> !now.isBefore(expiry))
          .findFirst()
          .ifPresent(expiry ->
              problems.add(pod.name() + " serves a certificate that expired at " + expiry));
    }
    return problems;
  }

  /** Describes the CA replacement that is in progress. */
  private static Optional<String> replacement(TlsNames names, TlsOutcome outcome, Instant now) {
    CaRotation rotation = outcome.state().rotation();
    if (isGivingNotice(outcome, now)) {
      return endOfNotice(outcome)
          .map(end ->
              "clients must trust the new CA in the ConfigMap " + names.bundle() + " by " + end);
    }
    if (rotation.next().isPresent()) {
      List<String> late = outcome.fleet().notTrusting(rotation.next().get().authorities());
      return Optional.of("a new CA signs once it is trusted by " + pods(late));
    }
    return rotation.previous().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the old CA is dropped once a new certificate is served by "
                + pods(TlsReconciler.servingOthers(names, outcome.fleet(), outcome.publication())));
  }

  private static boolean isGivingNotice(TlsOutcome outcome, Instant now) {
    return endOfNotice(outcome).filter(now::isBefore).isPresent();
  }

  private static Optional<Instant> endOfNotice(TlsOutcome outcome) {
    CaRotation rotation = outcome.state().rotation();
    return rotation
        .nextPublished()
        .map(time -> time.plus(outcome.state().settings().caNotice()))
        .map(end ->
            rotation.active() instanceof Issuer.Own own
                ? Collections.min(List.of(end, own.validity().deadline()))
                : end)
        .map(end -> end.truncatedTo(ChronoUnit.SECONDS));
  }

  private static Duration nextCheck(
      TlsOutcome outcome, Reason reason, boolean isWaiting, Instant now) {
    TlsSettings settings = outcome.state().settings();
    boolean follows =
        settings.rules() != null
            || (settings.clientTls() != null && settings.issuedClientTls().isEmpty())
            || settings.tls().secretPrefix() != null
            || reason == Reason.TlsUnconfirmed;
    Duration period = follows ? FOLLOWING : IDLE;
    Stream<Instant> authority =
        outcome.state().rotation().active() instanceof Issuer.Own own
            ? Stream.of(own.validity().renewal(), own.validity().deadline())
            : Stream.empty();
    Instant due =
        Stream.of(
                outcome.publication().nextRenewal().stream(),
                endOfNotice(outcome).stream(),
                previousTokenExpiry(outcome).stream(),
                authority)
            .flatMap(times -> times)
            .filter(now::isBefore)
            .reduce(
                now.plus(isWaiting ? WAITING : period),
                (one, other) -> one.isBefore(other) ? one : other);
    return Collections.max(List.of(Duration.ofSeconds(1), Duration.between(now, due)));
  }

  private static TlsSummary summary(TlsNames names, TlsOutcome outcome) {
    TlsState state = outcome.state();
    String phase = null;
    if (state.rotation().next().isPresent()) {
      phase = "Trust";
    } else if (!state.rotation().previous().isEmpty()) {
      phase = "Sign";
    }
    return new TlsSummary(
        state.peers().text(),
        phase,
        outcome.caExpiry().map(Instant::toString).orElse(null),
        outcome.certificateExpiry().map(Instant::toString).orElse(null),
        state.settings().issuedClientTls().map(_ -> names.bundle()).orElse(null),
        state.settings().rules() == null ? null : names.audience(state.settings()),
        authentication(outcome),
        state.token().map(TokenRotation::revision).orElse(null),
        previousTokenExpiry(outcome)
            .map(end -> end.truncatedTo(ChronoUnit.SECONDS).toString())
            .orElse(null));
  }

  private static TlsSummary.Authentication authentication(TlsOutcome outcome) {
    TlsSettings settings = outcome.state().settings();
    if (!settings.requiresCredentials() || outcome.fleet().hasAnonymousRouter()) {
      return TlsSummary.Authentication.None;
    }
    return settings.rules() == null
        ? TlsSummary.Authentication.Token
        : TlsSummary.Authentication.Rules;
  }

  private static Optional<Instant> previousTokenExpiry(TlsOutcome outcome) {
    TlsState state = outcome.state();
    return state
        .settings()
        .token()
        .flatMap(wanted -> state.token().map(token -> token.previousExpiry(wanted)));
  }

  private static String pods(List<String> late) {
    return late.isEmpty() ? "all pods" : list(late, ", ");
  }

  static String list(List<String> items, String separator) {
    String shown = items.stream().limit(SHOWN_MAX).collect(Collectors.joining(separator));
    return items.size() > SHOWN_MAX
        ? shown + " and " + (items.size() - SHOWN_MAX) + " more"
        : shown;
  }
}
