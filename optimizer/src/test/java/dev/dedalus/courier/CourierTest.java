package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.stored.StoredPlans;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deliveries, and the reserve of library revision 5. */
class CourierTest {
  private static final int SHARDS = 16;
  private static final int MEBIBYTE = 1 << 20;

  private static final CheckedProgram PROGRAM = StoredPlans.program("relay-5");

  private final List<Fact> sent = new ArrayList<>();
  private long now;
  private long source;
  private long freeBytes = 1 << 30;
  private final Courier courier =
      new Courier(
          PROGRAM,
          SHARDS,
          Courier.Rank.ONLY,
          (_, _, channel, columns) -> sent.add(new Fact(channel, Row.of(columns))),
          shard -> new NodeSpace.Report(shard, 1, freeBytes, 0, 0),
          () -> now);

  @BeforeEach
  void becomeTheCourierOfTheFirstShard() {
    report(0);
    assertEquals(SHARDS, take(RouterProtocol.COLLECT).size());
  }

  private void report(int shard) {
    Value no = Value.of(false);
    Value never = Value.of(Long.MAX_VALUE);
    courier.received(
        shard,
        RouterProtocol.STATUS,
        Row.of(
            Value.of(1),
            Value.of(0),
            Value.of(shard == 0),
            Value.of(1),
            tuple(Value.of(0), never, no),
            tuple(Value.of(0), no),
            tuple(never, no)));
  }

  private static Value tuple(Value... elements) {
    return new Value.TupleValue(List.of(elements));
  }

  private List<Row> take(String channel) {
    List<Row> rows =
        sent.stream().filter(one -> one.relation().equals(channel)).map(Fact::row).toList();
    sent.clear();
    return rows;
  }

  private void mail(int target, long number) {
    Value letter =
        tuple(
            Value.of(number),
            Value.of(source),
            Value.of(courier.handlers().all().getFirst().tag()),
            Value.BytesValue.wrap(new byte[MEBIBYTE]));
    courier.received(
        0, RouterProtocol.MAIL, Row.of(Value.of(target), new Value.SetValue(List.of(letter))));
  }

  private void execute() {
    courier.received(
        1,
        RouterProtocol.RECEIPT,
        Row.of(take(RouterProtocol.DELIVER).getFirst().get(0), Value.of(true)));
  }

  private void pass(long millis) {
    now += millis;
    courier.advance();
  }

  @Test
  void theBytesInFlightAreLimited() {
    IntStream.range(0, SHARDS).forEach(target -> mail(target, 1));
    assertEquals(Deliveries.IN_FLIGHT_BYTES_MAX / MEBIBYTE, take(RouterProtocol.DELIVER).size());
  }

  @Test
  void anUnansweredDeliveryIsCollectedAgainAndNotAcknowledged() {
    mail(1, 7);
    pass(ShardLink.REPLY_MILLIS_MAX);
    assertEquals(List.of(), take(RouterProtocol.ACKNOWLEDGE));
    pass(Courier.PAUSE_MILLIS);
    assertEquals("[(1, 0, 16, 0)]", take(RouterProtocol.COLLECT).toString());
  }

  @Test
  void aFullShardGetsOnlyItsReserve() {
    freeBytes = 1;
    for (int number = 1; number <= 40; number++) {
      mail(1, number);
      execute();
    }
    sent.clear();
    freeBytes = 0;
    mail(1, 41);
    assertEquals(List.of(), sent);
    freeBytes = 1;
    pass(Courier.PAUSE_MILLIS);
    assertEquals("[(1, 40, 32, 0)]", take(RouterProtocol.COLLECT).toString());
  }

  @Test
  void aShardThatStartsBeyondItsReserveGetsAnother() {
    freeBytes = -100 * MEBIBYTE;
    mail(1, 7);
    execute();
    sent.clear();
    freeBytes -= 16 * MEBIBYTE;
    mail(1, 8);
    assertEquals(List.of(), sent);
  }

  @Test
  void aChannelWithoutRoomIsStalledUntilItsMessageIsExecuted() {
    Handlers.Handler channel = courier.handlers().all().getFirst();
    freeBytes = 1;
    pass(0);
    freeBytes = 0;
    for (long millis = 0; millis < Stalls.STALL_MILLIS; millis += 5_000) {
      assertFalse(courier.isStalled(channel));
      report(1);
      mail(1, 7);
      pass(5_000);
    }
    assertTrue(courier.isStalled(channel));
    freeBytes = 1;
    mail(1, 7);
    execute();
    pass(Courier.PERIOD_MILLIS);
    assertFalse(courier.isStalled(channel));
  }

  @Test
  void aRestingCourierSendsNothingAndAcknowledgesAfterwards() {
    mail(1, 7);
    courier.rest(true);
    execute();
    mail(2, 8);
    pass(Courier.PERIOD_MILLIS);
    assertEquals(List.of(), sent);
    courier.rest(false);
    pass(1);
    assertEquals("[({(1, 7, 0)})]", take(RouterProtocol.ACKNOWLEDGE).toString());
  }

  @Test
  void theCursorDoesNotCoverAShardThatHasStartedEmpty() {
    mail(1, 7);
    execute();
    source = 5 * 64;
    mail(1, 3);
    execute();
    pass(1);
    assertEquals("[({(1, 3, 5)})]", take(RouterProtocol.ACKNOWLEDGE).toString());
  }
}
