package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.courier.Allowances.Pool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowancesTest {
  private static final long FREE_BYTES = 4_800;

  private final ShardLink link = new ShardLink(0, (_, _, _, _) -> {}, () -> 0);
  private long reports;
  private final Allowances allowances =
      new Allowances(_ -> new NodeSpace.Report(0, 1, FREE_BYTES, reports, reports + 1), 1);

  private void status(long applied, long tail) {
    ShardStatus.Flow flow =
        new ShardStatus.Flow(applied, tail, 0, 0, false, 0, List.of(), Map.of(), Map.of());
    link.status = new ShardStatus(true, 0, 0, 0, false, 0, 0, flow, ShardStatus.Revision5.NONE);
    allowances.reported(link);
  }

  /** Returns the reserved credit, and the bytes that may multiply. */
  private List<Long> reserved() {
    return List.of(
        allowances.limitBytes(link, Pool.NEW_WORK) - allowances.availableBytes(link, Pool.NEW_WORK),
        allowances.multiplyingBytes(Pool.NEW_WORK));
  }

  @Test
  void anAppliedAllowanceCountsUntilTheNodeAndTheLeaderHaveReportedIt() {
    Allowances.Reservation reservation = allowances.reserve(link, Pool.NEW_WORK, 500, 200);
    reports++;
    status(6, 6);
    reservation.end(new Receipt(true, 1, 7));
    status(6, 7);
    assertEquals(List.of(500L, 200L), reserved());
    reports++;
    assertEquals(List.of(0L, 200L), reserved());
    status(7, 9);
    assertEquals(List.of(0L, 0L), reserved());
  }

  @ParameterizedTest
  @CsvSource({"9, 20", "6, 6"})
  void afterATimeoutItCountsUntilItsEntriesAreAppliedOrOverwritten(long applied, long tail) {
    allowances.reserve(link, Pool.NEW_WORK, 500, 200).end(Receipt.of(Optional.empty()));
    status(5, 9);
    reports++;
    assertEquals(List.of(500L, 200L), reserved());
    status(applied, tail);
    assertEquals(List.of(500L, 0L), reserved());
    reports++;
    assertEquals(List.of(0L, 0L), reserved());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "4, 1", "2, 16", "4, 4", "16, 8"})
  void thePoolsOfAllCouriersFitIntoTheFreeSpace(int couriers, int shards) {
    Allowances each = new Allowances(_ -> new NodeSpace.Report(0, shards, FREE_BYTES, 0, 1), couriers);
    long total =
        couriers * each.limitBytes(link, Pool.NEW_WORK)
            + Math.min(couriers, shards) * each.limitBytes(link, Pool.RESUMED_WORK);
    assertEquals(Math.min(couriers, shards) == 1 ? FREE_BYTES / 4 * 3 : FREE_BYTES, total);
  }
}
