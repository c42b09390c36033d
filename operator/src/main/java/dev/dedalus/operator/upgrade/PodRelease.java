package dev.dedalus.operator.upgrade;

import dev.dedalus.admin.health.BuildVersion;
import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.operator.poll.PodAnswer;
import dev.dedalus.operator.poll.PodAnswers;
import io.fabric8.kubernetes.api.model.Pod;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the running pods of a protocol have said about their release. If they differ, the constant
 * that is declared last applies.
 */
public enum PodRelease {
  /** No pod is running. */
  NONE,
  /** Pods are running, but no answer tells their release. */
  UNKNOWN,
  /** A release that {@code nodeImage: Keep} may keep. */
  SAFE,
  /** A release that works with this operator, but has a known loss, leak or wrong result. */
  FAULTY,
  /** A release after the operator's, whose WALs the operator's node image may not read. */
  NEWER,
  /** A release before 0.6.0, which cannot run beside the operator's node image. */
  UNSUPPORTED;

  /** A release that fixes a loss, a leak or a wrong result of the node image raises this. */
  private static final Version SAFE_MIN = Version.parse("0.7.0");

  static PodRelease of(List<Pod> pods, PodAnswers answers) {
    return pods.stream()
        .filter(PodAnswers::isRunning)
        .map(pod -> answers.of(pod).map(PodRelease::of).orElse(UNKNOWN))
        .max(Comparator.naturalOrder())
        .orElse(NONE);
  }

  private static PodRelease of(PodAnswer answer) {
    Optional<Version> version = answer.progress().flatMap(ProgressStatus::version);
    if (version.isPresent()) {
      return of(version.get());
    }
    // Only 0.6.0 reports its connections without a version. It has them before it is ready.
    if (answer.reportsConnections()) {
      return FAULTY;
    }
    return answer.progress().isPresent() && answer.wasReady() ? UNSUPPORTED : UNKNOWN;
  }

  private static PodRelease of(Version version) {
    if (version.compareTo(BuildVersion.CURRENT) > 0) {
      return NEWER;
    }
    return version.compareTo(SAFE_MIN) < 0 ? FAULTY : SAFE;
  }
}
