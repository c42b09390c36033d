package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.courier.Allowances.Pool;
import dev.dedalus.semantics.contract.ToRouter.Receipt;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    reservation.end(new Receipt(1, true, 1, 7));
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
    allowances.reserve(link, Pool.NEW_WORK, 500, 200).end(ShardLink.LOST);
    status(5, 9);
    reports++;
    assertEquals(List.of(500L, 200L), reserved());
    status(applied, tail);
    assertEquals(List.of(500L, 0L), reserved());
    reports++;
    assertEquals(List.of(0L, 0L), reserved());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "4, 1", "2, 16", "4, 4", "3, 8", "16, 8"})
  void thePoolsOfAllCouriersFitIntoTheFreeSpaceAndEachGetsHalfOfItInTurn(int couriers, int shards) {
    Allowances each =
        new Allowances(_ -> new NodeSpace.Report(0, shards, FREE_BYTES, 0, 1), couriers);
    Set<Integer> served = new HashSet<>();
    int rivals = Math.min(couriers, shards);
    for (long now = 0; now < rivals * Allowances.TURN_MILLIS; now += Courier.PERIOD_MILLIS) {
      long total = couriers * each.limitBytes(link, Pool.NEW_WORK);
      for (int shard = 0; shard < rivals; shard++) {
        ShardLink own = new ShardLink(shard, (_, _, _, _) -> {}, () -> 0);
        own.status =
            new ShardStatus(
                true, now, 0, 0, false, 0, 0, ShardStatus.Flow.NONE, ShardStatus.Revision5.NONE);
        long limit = each.limitBytes(own, Pool.RESUMED_WORK);
        total += limit;
        if (limit >= FREE_BYTES / 2) {
          served.add(shard);
        }
      }
      assertTrue(total <= FREE_BYTES, total + " at " + now);
    }
    assertEquals(rivals, served.size());
  }
}
