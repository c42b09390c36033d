package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.Ports;
import dev.dedalus.operator.validate.InputsHash;
import dev.dedalus.operator.validate.Validated;
import java.util.Optional;

/** Keeps the operator from changing pods that are, or may be, of a release before 0.6.0. */
final class OldPods {
  /** Plans of this revision and later were made by an operator whose image is supported. */
  private static final int SUPPORTED_REVISION_MIN = 6;

  /** What a protocol waits for while its pods are silent. */
  static final String VERSION =
      "a pod to report its version to the operator, on port " + Ports.HEALTH;

  private OldPods() {}

  /** Names the ways out, if such pods are running. */
  static Optional<String> refusal(UpgradeFacts facts) {
    // Pods that have stopped answering are still the same pods.
    boolean isOld =
        facts.release() == PodRelease.UNSUPPORTED
            || (facts.release() == PodRelease.UNKNOWN && facts.was(Reason.PodsTooOld));
    return Optional.of(
            "the pods run an image from before 0.6.0, so the operator leaves them alone. Set"
                + " spec.hibernated to true and then to false, or upgrade them with operator 0.6.0"
                + " and spec.plan.nodeImage: Follow. Recreate a protocol that has no WAL. See"
                + " docs/operate/upgrades.md#pods-before-060")
        .filter(_ -> isOld);
  }

  /** Replaces a spec that would change such pods. Pausing and hibernating still work. */
  static Optional<Validated> screen(UpgradeFacts facts, Validated validated) {
    if (validated instanceof Validated.Paused || validated instanceof Validated.Hibernated) {
      return Optional.empty();
    }
    return refusal(facts)
        .<Validated>map(message -> new Validated.Invalid(Reason.PodsTooOld, message))
        .or(() ->
            facts
                .fetched()
                .activePlan()
                .filter(_ -> facts.release() == PodRelease.UNKNOWN && !facts.isRequested())
                .filter(plan -> InputsHash.revision(plan).number() < SUPPORTED_REVISION_MIN)
                .filter(plan -> !plan.getSpec().current().nodeImage().equals(facts.image()))
                .filter(_ -> !facts.was(Reason.Current))
                .map(_ ->
                    new Validated.Incomplete(Reason.WaitingForCluster, "waiting for " + VERSION)));
  }
}
