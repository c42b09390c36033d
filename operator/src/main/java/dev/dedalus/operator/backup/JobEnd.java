package dev.dedalus.operator.backup;

import dev.dedalus.crds.status.JobFailure;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How and when a Job has finished. */
record JobEnd(Job job, boolean succeeded, Instant time, String reason) {
  /** Returns the end of a Job, or empty while it runs. */
  static Optional<JobEnd> of(Job job) {
    return Stream.ofNullable(job.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .filter(condition -> "True".equals(condition.getStatus()))
        .filter(condition -> List.of("Complete", "Failed").contains(condition.getType()))
        .findFirst()
        .map(condition ->
            new JobEnd(
                job,
                condition.getType().equals("Complete"),
                Instant.parse(
                    Objects.toString(
                        condition.getLastTransitionTime(),
                        job.getMetadata().getCreationTimestamp())),
                Objects.toString(condition.getMessage(), "the Job has failed")));
  }

  String name() {
    return job.getMetadata().getName();
  }

  /** Whether the status lacks this end, given the end that it has. Times have whole seconds. */
  boolean follows(String recordedTime, String recordedJob) {
    int order = time.compareTo(Instant.parse(recordedTime));
    return order > 0 || (order == 0 && name().compareTo(recordedJob) > 0);
  }

  /** Whether the status lacks this end as its last failure. */
  boolean follows(@Nullable JobFailure recorded) {
    return recorded == null || follows(recorded.time(), recorded.job());
  }
}
