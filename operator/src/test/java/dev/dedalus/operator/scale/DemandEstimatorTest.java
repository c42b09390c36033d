package dev.dedalus.operator.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DemandEstimatorTest {
  private static final double PREDICTED = 10_000;

  private final DemandEstimator demand = new DemandEstimator();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private double fullness;

  /** A load for a time, looked at four times a minute; what is planned for then. */
  private double after(Duration time, double share, double planned) {
    double next = planned;
    for (long i = 0; i < time.toSeconds() / 15; i++) {
      now = now.plusSeconds(15);
      demand.add(now, PREDICTED, new PodLoad("leader-0-0", share, 100, false, fullness));
      next = demand.next(next);
    }
    return next;
  }

  @Test
  void aRiseIsFollowedAtOnceWithRoom() {
    double planned = after(Duration.ofSeconds(15), 0.5, 0);
    assertTrue(planned >= 6_500 && planned < 6_500 * 1.25, "planned " + planned);
    assertEquals(planned, after(Duration.ofMinutes(30), 0.5, planned));
  }

  @Test
  void lessIsPlannedForOnlyAfterTenQuietMinutes() {
    double planned = after(Duration.ofMinutes(20), 0.8, 0);
    assertEquals(planned, after(Duration.ofMinutes(9), 0.1, planned));
    double less = after(Duration.ofMinutes(2), 0.1, planned);
    assertTrue(less >= 1_300 && less < 1_300 * 1.25, "planned " + less);
  }

  @Test
  void storedDataLimitsScalingDownAndNeverScalesUp() {
    double planned = after(Duration.ofMinutes(20), 0.8, 0);
    for (double full : new double[] {1.2, 0.4}) {
      fullness = full;
      assertEquals(planned, after(Duration.ofMinutes(30), 0.01, planned));
    }
    fullness = 0.1;
    double less = after(Duration.ofMinutes(1), 0.01, planned);
    assertTrue(less >= 2_500 && less < 2_500 * 1.25, "planned " + less);
  }

  @Test
  void aPeakWithinTenMinutesKeepsThePods() {
    double planned = after(Duration.ofMinutes(20), 0.8, 0);
    for (int i = 0; i < 10; i++) {
      assertEquals(planned, after(Duration.ofMinutes(8), 0.1, planned));
      assertEquals(planned, after(Duration.ofSeconds(15), 0.8, planned));
    }
  }

  /** Pods start, and nobody knows what is needed meanwhile. */
  @Test
  void tenMinutesBeginAnewAfterOnesThatNobodySaw() {
    double planned = after(Duration.ofMinutes(20), 0.8, 0);
    assertEquals(planned, after(Duration.ofMinutes(9), 0.1, planned));
    now = now.plusSeconds(61);
    assertEquals(planned, after(Duration.ofMinutes(10), 0.1, planned));
    assertTrue(after(Duration.ofMinutes(1), 0.1, planned) < planned);
  }

  @Test
  void aLoadThatWaversChangesNothing() {
    double planned = after(Duration.ofMinutes(1), 0.5, 0);
    assertEquals(planned, after(Duration.ofMinutes(30), 0.42, planned));
  }

  @Test
  void podsThatCanDoNoMoreSayTooLittle() {
    double busy = after(Duration.ofSeconds(15), 0.95, 0);
    assertTrue(busy > PREDICTED * 0.95 * 1.5, "planned " + busy);
    DemandEstimator refused = new DemandEstimator();
    refused.add(now, PREDICTED, new PodLoad("router-0", 0.4, 100, true, 0));
    assertTrue(refused.next(0) > PREDICTED * 0.4 * 1.5);
  }

  @Test
  void nothingIsDecidedWithoutFigures() {
    assertEquals(5_000, demand.next(5_000));
  }
}
