package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Low;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.transport.AnswerCredit;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A router in front of three replicas that survive one failure and store answers. */
class ReplicatedQuotaTest {
  private static final String PROGRAM =
      """
      program sample;
      request put(id: int, key: int, low: int) sharded by key to any store -> done;
      request delete(id: int, key: int, low: int) sharded by key to any store -> done exempt from quota;
      request get(id: int, key: int, low: int) sharded by key to any store -> found exempt from quota;
      reply done(id: int);
      reply found(id: int, value: string);
      component store[3] survives 1 {
        table seen(client: client) stores answers;
        seen(c) :- put(c, _, _, _).
        done@c(id) :~ delete(c, id, _, _).
        found@c(id, "") :~ get(c, id, _, _), seen(c).
      }
      """;
  private static final String SERVICE =
      """
      program sample;
      request push(id: int, key: int) sharded by key -> done;
      request take(id: int, key: int) sharded by key -> taken exempt from quota;
      request ack(id: int, key: int) sharded by key -> done;
      reply done(id: int);
      reply taken(id: int, body: string);
      service store survives 1 {
        table jobs(key: int, hidden: bool) key (key) sharded by key;
        jobs(k, false) :+ push(_, _, k).
        jobs(k, true) :+ take(_, _, k), jobs(k, false).
        delete jobs(k, _) :+ ack(_, _, k).
        done@c(id) :~ push(c, id, _).
        done@c(id) :~ ack(c, id, _).
        taken@c(id, "") :~ take(c, id, _).
      }
      """;
  private static final long MB = 1 << 20;
  private static final long PLENTY = 100 * MB;
  private static final ClientValue SESSION = new ClientValue(-1, 0);

  private ShardedTracker router = router(PROGRAM);
  private int keys;

  private static ShardedTracker router(String program) {
    return new ShardedTracker(
        ShardedSample.of(program, 2, 1), RouterLimits.standard(), QuotaQuery.Outcome.SENT);
  }

  private void grant(int replica, long bytes, String exceeded) {
    router.grant("store-" + replica + "-0", bytes, exceeded);
  }

  private void budget(Long... bytes) {
    for (int i = 0; i < 3; i++) {
      router.grant(
          "store-" + i + "-0", PLENTY, "", Optional.of(new AnswerCredit(List.of(bytes), false)));
    }
  }

  private WireInput fields(String request, int shard) {
    return router
        .entry(request)
        .rows()
        .fields()
        .bytes(Row.of(ShardedSample.keyOf(new Shard(shard, 2))));
  }

  private String send(ClientValue client, String request, int shard, long id, long low) {
    router.sent.clear();
    router.ended.clear();
    router.tracker.submit(
        router.tracker.session(client).orElseThrow(),
        router.entry(request),
        new Submission(
            id,
            Low.fromClient(low, router.entry(request).storesAnswer()),
            fields(request, shard),
            60_000,
            router.requester));
    return outcome();
  }

  private String outcome() {
    if (router.sent.isEmpty()) {
      return router.ended.isEmpty() ? "held" : router.ended.getLast();
    }
    return router.sent.getLast().row().values().stream()
            .anyMatch(
                value -> value instanceof IntValue(long low) && low <= StoredAnswers.RETRY_ONLY)
        ? "retry-only"
        : "sent";
  }

  private String keyed(String request) {
    return send(new ClientValue(1, ++keys), request, 0, 1, 1);
  }

  @Test
  void oneFullDiskIsIgnoredButTwoAreNot() {
    grant(0, QuotaGrant.DISK_FULL, "full");
    assertEquals("held", keyed("put"));
    grant(1, PLENTY, "");
    grant(2, PLENTY, "");
    assertEquals("sent", outcome());
    assertTrue(router.credit.bypasses("store-0-0"));
    assertFalse(router.credit.bypasses("store-1-0"));
    grant(1, QuotaGrant.DISK_FULL, "full");
    assertEquals("1 QUOTA", keyed("put"));
    assertEquals("sent", keyed("delete"));
  }

  @Test
  void aNodeThatIsDownUsesUpTheTolerance() {
    router.advance(6_000);
    grant(0, QuotaGrant.DISK_FULL, "full");
    assertEquals("1 QUOTA", keyed("delete"), "no quorum");
    grant(1, PLENTY, "");
    assertEquals("1 QUOTA", keyed("put"));
    assertEquals("sent", keyed("delete"));
  }

  @Test
  void aFullHeapCountsOnlyWhileItsNodeRuns() {
    budget(PLENTY, PLENTY, PLENTY, PLENTY, PLENTY, PLENTY);
    grant(0, 0, "full");
    assertEquals("1 QUOTA", keyed("put"));
    router.advance(6_000);
    grant(1, PLENTY, "");
    grant(2, PLENTY, "");
    assertEquals("sent", keyed("put"));
  }

  @Test
  void oneSmallDiskDoesNotLowerTheBudget() {
    budget(PLENTY, PLENTY, PLENTY, PLENTY, PLENTY, PLENTY);
    Optional<AnswerCredit> none =
        Optional.of(new AnswerCredit(List.of(0L, 0L, 0L, 0L, 0L, 0L), true));
    router.grant("store-0-0", MB, "", none);
    assertEquals("sent", keyed("put"));
    router.grant("store-1-0", MB, "", none);
    assertEquals("retry-only", keyed("put"));
  }

  @Test
  void readsGiveWayFirstAndRequestsWithoutAKeyNever() {
    budget(0L, MB, MB, MB, MB, MB);
    assertEquals(List.of("retry-only", "sent"), List.of(keyed("get"), keyed("delete")));
    budget(0L, 0L, MB, MB, MB, MB);
    assertEquals(List.of("sent", "sent"), List.of(keyed("delete"), keyed("put")));
    budget(0L, 0L, 0L, MB, 0L, MB);
    assertEquals(List.of("sent", "retry-only"), List.of(keyed("delete"), keyed("put")));
    assertEquals("sent", send(SESSION, "put", 0, 1, Long.MIN_VALUE));
    budget(0L, 0L, 0L, 0L, 0L, 0L);
    router.sent.clear();
    router.tracker.submitNext(
        router.tracker.session(new ClientValue(-2, 0)).orElseThrow(),
        router.entry("put"),
        fields("put", 0),
        1_000,
        router.requester);
    assertEquals("sent", outcome());
  }

  @Test
  void beyondTheBudgetASessionMustFreeItsAnswers() {
    budget(MB, MB, MB, MB, MB, MB);
    assertEquals("sent", send(SESSION, "delete", 0, 5, 5));
    budget(0L, 0L, 0L, 0L, 0L, 0L);
    assertEquals("retry-only", send(SESSION, "delete", 0, 6, 5));
    assertEquals("retry-only", send(SESSION, "delete", 1, 7, 7));
    assertEquals("sent", send(SESSION, "delete", 0, 8, 6));
    assertEquals("retry-only", send(SESSION, "delete", 0, 9, 7));
  }

  private void end(long id) {
    router.tracker.rejected(0, SESSION, id, new Answer.Refused(RefusalReason.INVALID, "any"));
  }

  @Test
  void aSessionWithoutAConnectionFreesItsAnswersToo() {
    budget(MB, MB, MB, MB, MB, MB);
    assertEquals("sent", send(SESSION, "delete", 0, 5, 5));
    end(5);
    assertEquals(0, router.tracker.sessions());
    budget(0L, 0L, 0L, 0L, 0L, 0L);
    assertEquals("sent", send(SESSION, "delete", 0, 6, 6));
    end(6);
    assertEquals("5 ANSWER_FREED", send(SESSION, "delete", 0, 5, 5));
  }

  @Test
  void onlyTheLatestIdleSessionsAreRemembered() {
    SessionTable table = new SessionTable(1);
    for (int i = 0; i <= SessionTable.IDLE_MAX; i++) {
      Session session = table.getOrOpen(new ClientValue(-1, i)).orElseThrow();
      session.mayStore(0, 2, new Low.LowestOpenId(2));
      table.closeIfUnused(session);
    }
    Session oldest = table.getOrOpen(new ClientValue(-1, 0)).orElseThrow();
    assertFalse(oldest.hasFreed(1));
    table.closeIfUnused(oldest);
    assertTrue(table.getOrOpen(new ClientValue(-1, 1)).orElseThrow().hasFreed(1));
  }

  @Test
  void theGapsThatHoldDownALowPassAFullBudget() {
    budget(MB, MB, MB, MB, MB, MB);
    assertEquals("sent", send(SESSION, "delete", 0, 1_000, 5));
    budget(0L, 0L, 0L, 0L, 0L, 0L);
    assertEquals("sent", send(SESSION, "delete", 0, 4 + Session.GAP_IDS_MAX, 5));
    assertEquals("retry-only", send(SESSION, "delete", 0, 5 + Session.GAP_IDS_MAX, 5));
  }

  @Test
  void aServiceAsksSessionsToRetryAtAFullBudget() {
    router = router(SERVICE);
    budget(0L, 0L, 0L, 0L, 0L, 0L);
    assertEquals("retry-only", send(SESSION, "push", 0, 5, 5));
    router.tracker.rejected(0, SESSION, 5, new Answer.Refused(RefusalReason.QUOTA, "budget"));
    assertEquals(List.of("5 BUSY"), router.ended);
  }

  @Test
  void concurrentReadsWaitUntilTheNodesHaveCountedTheEarlierAnswers() {
    budget(2 * MB, PLENTY, PLENTY, PLENTY, PLENTY, PLENTY);
    assertEquals(
        List.of("sent", "sent", "held"), List.of(keyed("get"), keyed("get"), keyed("get")));
    assertEquals("sent", keyed("put"));
    assertEquals("sent", send(new ClientValue(2, 0), "get", 1, 1, 1), "another shard");
    router.sent.clear();
    router.reply("found", 0, 1, Row.of(Value.of(1), Value.of("x".repeat(1_000_000))));
    router.advance(50);
    assertEquals(List.of(), router.sent);
    budget(0L, PLENTY, PLENTY, PLENTY, PLENTY, PLENTY);
    assertEquals("retry-only", outcome());
  }

  @Test
  void aLateRejectionDoesNotEndAnAttemptThatMayRun() {
    Answer.Refused refusal = new Answer.Refused(RefusalReason.QUOTA, "budget");
    budget(0L, 0L, 0L, 0L, 0L, 0L);
    assertEquals("retry-only", send(SESSION, "put", 0, 1, 1));
    router.tracker.rejected(0, SESSION, 1, refusal);
    assertEquals(List.of("1 QUOTA"), router.ended);
    budget(MB, MB, MB, MB, MB, MB);
    assertEquals("sent", send(SESSION, "put", 0, 1, 1));
    router.tracker.rejected(0, SESSION, 1, refusal);
    assertEquals(List.of(), router.ended);
  }

  @Test
  void producersStopBeforeConsumers() {
    router = router(SERVICE);
    budget(0L, 0L, 0L, 0L, PLENTY, PLENTY);
    assertEquals(
        List.of("retry-only", "sent", "sent"), List.of(keyed("push"), keyed("take"), keyed("ack")));
    assertEquals("retry-only", send(SESSION, "push", 0, 5, 5));
    assertEquals("sent", send(SESSION, "take", 0, 6, 5));
    budget(0L, 0L, 0L, 0L, 0L, PLENTY);
    assertEquals(List.of("retry-only", "sent"), List.of(keyed("take"), keyed("ack")));
  }

  @Test
  void theReservationsOfConsumersDoNotStarveProducers() {
    router = router(SERVICE);
    budget(0L, 0L, MB, MB, PLENTY, PLENTY);
    assertEquals(
        List.of("sent", "held", "held"),
        List.of(
            send(ShardedTracker.CLIENT, "take", 0, 1, 1),
            keyed("push"),
            send(SESSION, "take", 0, 1, 1)));
    router.reply("taken", 0, 1, Row.of(Value.of(1), Value.of("")));
    router.advance(50);
    assertEquals(2, router.sent.size());
  }
}
