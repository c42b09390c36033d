package dev.dedalus.operator.poll;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.admin.watch.HealthReading;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Answers for pods that do not run. */
public record ScriptedProbe(
    Function<Pod, TlsStatus.Answer> tlsAnswers,
    Function<Pod, Optional<StorageStatus>> disks,
    Function<Pod, Optional<ProgressStatus>> steps,
    Function<List<Pod>, SortedMap<String, HealthReading>> readings)
    implements PodProbe {
  /** No pod answers. */
  public static final ScriptedProbe SILENT =
      new ScriptedProbe(_ -> new TlsStatus.Silent(), _ -> Optional.empty(), _ -> Optional.empty());

  /** Creates a probe for pods without metrics. */
  public ScriptedProbe(
      Function<Pod, TlsStatus.Answer> tlsAnswers,
      Function<Pod, Optional<StorageStatus>> disks,
      Function<Pod, Optional<ProgressStatus>> steps) {
    this(tlsAnswers, disks, steps, _ -> new TreeMap<>());
  }

  @Override
  public TlsStatus.Answer tls(Pod pod) {
    return tlsAnswers.apply(pod);
  }

  @Override
  public Optional<StorageStatus> storage(Pod pod) {
    return disks.apply(pod);
  }

  @Override
  public Optional<ProgressStatus> progress(Pod pod) {
    return steps.apply(pod);
  }

  @Override
  public SortedMap<String, HealthReading> metrics(List<Pod> pods) {
    return readings.apply(pods);
  }
}
