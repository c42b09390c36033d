package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.Access;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.fetch.AccessFormat;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.validate.Validated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a running protocol of 0.6.0 unchanged until its spec states every setting whose default has
 * become stricter. Applying such a default would cut off clients.
 */
final class AccessChoice {
  private AccessChoice() {}

  /** Replaces a spec that omits such a setting. */
  static Optional<Validated> screen(Fetched fetched, Validated validated) {
    boolean isServing =
        fetched.ownSets().stream().anyMatch(set -> StatefulSetState.of(set).wanted() > 0);
    return validated
        .usableSpec()
        .filter(_ -> isServing && AccessFormat.predatesBindings(fetched.ownSets()))
        .map(AccessChoice::steps)
        .filter(steps -> !steps.isEmpty())
        .map(steps ->
            new Validated.Invalid(
                Reason.AccessUndecided,
                "the pods keep running unchanged, because the new defaults could cut off their clients. "
                    + String.join(" ", steps)
                    + " See docs/operate/authentication.md#close-an-open-protocol"));
  }

  private static List<String> steps(ProtocolSpec spec) {
    Access access = spec.access();
    List<String> steps = new ArrayList<>();
    if (access.rules() == null && access.anonymous() == null) {
      steps.add(
          "Set spec.access.anonymous to true until the clients use the binding, or to false to"
              + " require its token at once.");
    }
    if (access.rules() != null
        && access.tls() == null
        && access.plaintext() == null
        && !spec.admitsPlaintext()) {
      steps.add(
          "Set spec.access.plaintext to true until the clients use TLS, or to false to require it at once.");
    }
    if (access.from() == null) {
      steps.add(
          "List the clients in spec.access.from, such as [{podSelector: {}}] for this namespace or"
              + " [{namespaceSelector: {}}] for all.");
    }
    return steps;
  }
}
