package dev.dedalus.crds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator's {@code BackupsIT} compares the accepted syntax with that of an API server. */
class CronScheduleTest {
  /** The last column was computed with {@code github.com/robfig/cron/v3} 3.0.1. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 * * *                 | Europe/Berlin    | 2027-01-05T02:00:00Z | 2027-01-06T02:00:00Z
          0 3 * * *                 | Europe/Berlin    | 2027-07-05T00:59:59Z | 2027-07-05T01:00:00Z
          30 2 * * *                | Europe/Berlin    | 2027-03-27T12:00:00Z | 2027-03-29T00:30:00Z
          30 2 * * *                | Europe/Berlin    | 2027-10-30T12:00:00Z | 2027-10-31T00:30:00Z
          30 2 * * *                | Europe/Berlin    | 2027-10-31T00:30:00Z | 2027-10-31T01:30:00Z
          @daily                    | America/Santiago | 2027-09-04T12:00:00Z | 2027-09-06T03:00:00Z
          @hourly                   | Asia/Kolkata     | 2027-01-05T00:00:00Z | 2027-01-05T00:30:00Z
          @weekly                   | EST              | 2027-01-05T00:00:00Z | 2027-01-10T05:00:00Z
          @monthly                  | ROC              | 2027-01-05T00:00:00Z | 2027-01-31T16:00:00Z
          @yearly                   | UTC              | 2027-01-05T00:00:00Z | 2028-01-01T00:00:00Z
          0 0 29 2 *                | UTC              | 2028-03-01T00:00:00Z | 2032-02-29T00:00:00Z
          0 0 31 2 mon              | UTC              | 2027-01-05T00:00:00Z | 2027-02-01T00:00:00Z
          0 0 */2 * fri             | UTC              | 2027-01-05T00:00:00Z | 2027-01-07T00:00:00Z
          0 0 */1 * fri             | UTC              | 2027-01-05T00:00:00Z | 2027-01-08T00:00:00Z
          0 0 ? * 3/2               | UTC              | 2027-01-09T00:00:00Z | 2027-01-13T00:00:00Z
          5/25 1-9/4,23 * Mar-dec * | UTC              | 2027-03-01T01:55:00Z | 2027-03-01T05:05:00Z
          */90 * * * *              | UTC              | 2027-01-05T00:00:00Z | 2027-01-05T01:00:00Z
          """)
  void theNextTimeIsThatOfKubernetes(String schedule, String zone, Instant after, Instant next) {
    assertEquals(
        Optional.of(next),
        CronSchedule.parse(schedule).next(after, CronSchedule.zone(zone).orElseThrow()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 31 2 *          | false
          0 3 30,31 feb ?     | false
          0 3 31 4,6,9,11 */1 | false
          , 3 * * *           | false
          0 3 * * ,           | false
          0 3 29 2 *          | true
          0 3 31 2,3 *        | true
          0 3 31 2 */2        | true
          """)
  void aScheduleCanFireOnlyIfATimeMatches(String schedule, boolean canFire) {
    assertEquals(canFire, CronSchedule.parse(schedule).canFire());
  }

  @Test
  void theAdviceNamesTheWrongItemAndItsRange() {
    assertEquals(
        "the day of the week `7` must be a value from 0 to 6 (0 is sun), an ascending range or"
            + " `*`, with an optional step such as `/2`",
        assertThrows(IllegalArgumentException.class, () -> CronSchedule.parse("0 3 * * 1,7"))
            .getMessage());
  }
}
