package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PurgesTest {
  private static final Handler CHANNEL = new Handler(5, "c", false, 1, true);

  private final List<Value> callIds = new ArrayList<>();
  private final List<Purges.Result> results = new ArrayList<>();
  private long millis;
  private boolean isResting;
  private final ShardLink link =
      new ShardLink(0, (_, _, _, columns) -> callIds.add(columns.getFirst()), () -> millis);
  private final Purges purges = new Purges(List.of(link), () -> millis, () -> isResting);

  @BeforeEach
  void startABatch() {
    report(Map.of(CHANNEL.tag(), 100L));
    purges.start(CHANNEL, results::add);
    purges.advance();
  }

  private void report(Map<Long, Long> parked) {
    ShardStatus.Flow flow = new ShardStatus.Flow(0, 0, 0, 0, true, 0, List.of(), parked, Map.of());
    link.status = new ShardStatus(true, 0, 0, 0, false, 0, 0, flow, ShardStatus.Revision5.NONE);
  }

  private void receipt(long dropped) {
    link.replied(new Receipt(((Value.IntValue) callIds.getLast()).value(), true, dropped, 1));
  }

  @Test
  void batchesFollowEachOtherUntilTheChannelIsQuiet() {
    receipt(60);
    receipt(40);
    receipt(0);
    report(Map.of());
    millis += Purges.QUIET_MILLIS - 1;
    purges.advance();
    assertEquals(List.of(), results);
    millis++;
    purges.advance();
    assertEquals(List.of(new Purges.Result(100, true)), results);
  }

  @Test
  void noBatchStartsDuringAMigration() {
    isResting = true;
    receipt(60);
    purges.advance();
    assertEquals(1, callIds.size());
    assertEquals(List.of(new Purges.Result(60, false)), results);
  }

  @Test
  void aPurgeAtItsTimeLimitCountsItsLastBatch() {
    millis += Purges.DURATION_MILLIS_MAX;
    purges.advance();
    receipt(60);
    purges.advance();
    assertEquals(1, callIds.size());
    assertEquals(List.of(new Purges.Result(60, false)), results);
  }
}
