package dev.dedalus.cli.process;

import dev.dedalus.load.Targets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the failover of {@code kafka} behind a joint gate with that of the unsplit program. The
 * two plans take turns. Needs Linux.
 */
class KafkaFailoverBenchmark {
  private static final int ROUNDS = Integer.getInteger("rounds", 7);

  /** See "Failure of one process" in docs/internals/joint-steps.md. */
  private static final int LIMIT_MILLIS = 1_250;

  /**
   * The controller sweeps every 2 s, and the benchmark does not control where the signal falls in
   * that period. The means may differ by half a period for that reason.
   */
  private static final int PHASE_ALLOWANCE_MILLIS = 1_000;

  @Test
  void aJointGateDelaysTheFailoverByAtMostItsLimit(@TempDir Path directory) throws Exception {
    List<Long> unsplit = new ArrayList<>();
    List<Long> joint = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      unsplit.add(KafkaFailover.UNSPLIT.run(directory).toMillis());
      joint.add(KafkaFailover.JOINT.run(directory).toMillis());
    }
    String figure =
        "mean failover in %.0f ms with a joint gate, and %.0f ms without: %s against %s"
            .formatted(mean(joint), mean(unsplit), joint, unsplit);
    System.err.println(figure);
    Targets.check(mean(joint) <= mean(unsplit) + LIMIT_MILLIS + PHASE_ALLOWANCE_MILLIS, figure);
  }

  private static double mean(List<Long> values) {
    return values.stream().mapToLong(Long::longValue).average().orElseThrow();
  }
}
