package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToRouter.Revision5;
import dev.dedalus.semantics.contract.ToServer;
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
          ServiceContract.of(PROGRAM),
          SHARDS,
          Courier.Rank.ONLY,
          (_, _, channel, columns) -> sent.add(new Fact(channel, Row.of(columns))),
          shard -> new NodeSpace.Report(shard, 1, freeBytes, 0, 0),
          () -> now);

  @BeforeEach
  void becomeTheCourierOfTheFirstShard() {
    report(0);
    assertEquals(SHARDS, take(ToServer.CollectMail.class).size());
  }

  private void report(int shard) {
    courier.received(
        shard,
        new Revision5.Status(
            1,
            0,
            shard == 0,
            1,
            new ToRouter.Outbox(0, Long.MAX_VALUE, false),
            new Revision5.DeadLetters(0, false),
            new Revision5.Timers(Long.MAX_VALUE, false)));
  }

  private List<Row> take(Class<? extends ToServer> message) {
    String channel = RouterProtocol.name(message);
    List<Row> rows =
        sent.stream().filter(one -> one.relation().equals(channel)).map(Fact::row).toList();
    sent.clear();
    return rows;
  }

  private void mail(int target, long number) {
    long tag = courier.contract().handlers().firstEntry().getKey();
    Value.BytesValue fields = Value.BytesValue.wrap(new byte[MEBIBYTE]);
    courier.received(
        0,
        new ToRouter.Mail(
            target, List.of(new ToRouter.Letter(number, source, tag, fields, 0, "", 0))));
  }

  private void execute() {
    long id = new Columns(take(ToServer.Deliver.class).getFirst().values()).number(0);
    courier.received(1, new ToRouter.Receipt(id, true, 0, 0));
  }

  private void pass(long millis) {
    now += millis;
    courier.advance();
  }

  @Test
  void theBytesInFlightAreLimited() {
    IntStream.range(0, SHARDS).forEach(target -> mail(target, 1));
    assertEquals(Deliveries.IN_FLIGHT_BYTES_MAX / MEBIBYTE, take(ToServer.Deliver.class).size());
  }

  @Test
  void anUnansweredDeliveryIsCollectedAgainAndNotAcknowledged() {
    mail(1, 7);
    pass(ShardLink.REPLY_MILLIS_MAX);
    assertEquals(List.of(), take(ToServer.Acknowledge.class));
    pass(Courier.PAUSE_MILLIS);
    assertEquals("[(1, 0, 16, 0)]", take(ToServer.CollectMail.class).toString());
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
    assertEquals("[(1, 40, 32, 0)]", take(ToServer.CollectMail.class).toString());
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
    Handler channel = courier.contract().handlers().firstEntry().getValue();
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
    assertEquals("[({(1, 7, 0)})]", take(ToServer.Acknowledge.class).toString());
  }

  @Test
  void theCursorDoesNotCoverAShardThatHasStartedEmpty() {
    mail(1, 7);
    execute();
    source = 5 * 64;
    mail(1, 3);
    execute();
    pass(1);
    assertEquals("[({(1, 3, 5)})]", take(ToServer.Acknowledge.class).toString());
  }
}
