package dev.dedalus.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JitCompilersTest {
  @ParameterizedTest
  @CsvSource({"0, 400", "1000, 1600", "60000, 4000"})
  void theWaitEndsAfterAQuietPollOrAtItsLimit(long busyMillis, long waitedMillis) {
    AtomicLong millis = new AtomicLong();
    JitCompilers.awaitIdle(
        Duration.ofSeconds(4),
        () -> Math.min(millis.get(), busyMillis),
        nanos -> millis.addAndGet(Duration.ofNanos(nanos).toMillis()));
    assertEquals(waitedMillis, millis.get());
  }
}
