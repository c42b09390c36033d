package dev.dedalus.cli.process;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A plan with a joint gate keeps the protocol's own failover. */
@Tag("slow-kills")
@Timeout(900)
class KafkaFailoverIT {
  @ParameterizedTest
  @EnumSource
  void allKeysBecomeWritableWithEveryRecord(KafkaFailover plan, @TempDir Path directory)
      throws Exception {
    System.err.printf("%s: failover in %d ms%n", plan, plan.run(directory).toMillis());
  }
}
