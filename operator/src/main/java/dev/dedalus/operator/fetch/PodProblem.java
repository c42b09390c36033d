package dev.dedalus.operator.fetch;

import dev.dedalus.crds.status.Reason;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/**
 * A problem of a pod or of its volume.
 *
 * @param reason present if the problem makes the protocol {@code Degraded}
 * @param message a sentence without a final period
 * @param details a longer form of the message, for an event
 */
public record PodProblem(String pod, Optional<Reason> reason, String message, String details) {
  /** Creates a problem whose message has all details. */
  public PodProblem(String pod, Optional<Reason> reason, String message) {
    this(pod, reason, message, message);
  }

  /** Whether the scheduler has found no host for the pod. */
  public boolean noHost() {
    return is(Reason.NoCandidateHost);
  }

  /** Whether the problem has this reason. */
  public boolean is(Reason other) {
    return reason.equals(Optional.of(other));
  }

  /** Whether the problem is one of a StatefulSet's pods. */
  public boolean isOf(StatefulSet set) {
    return pod.replaceFirst("-[0-9]+$", "").equals(set.getMetadata().getName());
  }

  PodProblem followedBy(String text) {
    return new PodProblem(pod, reason, message + text, details + text);
  }
}
