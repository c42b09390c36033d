package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.ShardRange;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.quota.RouterCredit;
import dev.dedalus.quota.StatefulNode;
import dev.dedalus.semantics.Request;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.transport.QuotaQuery.Outcome;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A router under the quota of two nodes, "a" and "b", whose answers the test supplies. */
class QuotaAdmissionTest {
  private static final ClientValue CLIENT = new ClientValue(1, 2);
  private static final int PAYLOAD = 1_000_000;

  /** A little more than the cost of one request. */
  private static final long ONE = RouterCredit.cost(PAYLOAD + 100);

  private final Map<String, Outcome> outcomes = new HashMap<>();
  private final Map<String, QuotaQuery> queries = new HashMap<>();
  private final List<Long> sent = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();
  private String detail = "";
  private long now;

  private final CreditLedger credit =
      new CreditLedger(
          1,
          new LinkedHashMap<>(Map.of(ShardRange.WHOLE, List.of(node("a"), node("b")))),
          (node, query) -> {
            queries.put(node, query);
            return outcomes.getOrDefault(node, Outcome.SENT);
          });
  private final RequestTracker tracker =
      new RequestTracker(
          SampleProgram.entries(),
          SampleProgram.placement(),
          new FakeNodeLinks(
              (node, relation, row) ->
                  sent.add(row.get(1) instanceof IntValue id ? id.value() : -1L),
              node -> true),
          credit,
          RouterLimits.standard(),
          0);

  private static StatefulNode node(String name) {
    return new StatefulNode(name, new Value.NodeValue(name, 0), 0);
  }

  private void advance(long millis) {
    for (long end = now + millis; now < end; ) {
      now += TimerWheel.TICK_MILLIS;
      credit.advance(now);
      tracker.advance(now);
    }
  }

  /** Answers the latest query to a node, and fails if the router has sent none. */
  private void answer(String node, long bytes, String exceeded) {
    long settled = Objects.requireNonNull(queries.remove(node), "no query").settled();
    credit.granted(node, new QuotaGrant(settled, bytes, exceeded));
    tracker.creditChanged();
  }

  private void answerHeadroom(String node, long bytes) {
    long settled = Objects.requireNonNull(queries.remove(node), "no query").settled();
    credit.granted(node, new QuotaGrant(settled, 1, "", Optional.empty(), bytes));
  }

  @Test
  void theCourierGetsTheLeastHeadroomOnceAllNodesHaveAnsweredALaterQuery() {
    advance(TimerWheel.TICK_MILLIS);
    long awaited = credit.report(0).nextNumber();
    credit.refresh(0);
    answerHeadroom("a", 700);
    answerHeadroom("b", -200);
    assertEquals(credit.reserveBytes() - 200, credit.report(0).freeBytes());
    answerHeadroom("a", 600);
    assertTrue(credit.report(0).number() < awaited);
    answerHeadroom("b", 900);
    assertTrue(credit.report(0).number() >= awaited);
    assertEquals(Map.of(), queries);

    advance(10_000);
    assertEquals(credit.reserveBytes() + 600, credit.report(0).freeBytes());
  }

  private void start(long a, long b) {
    advance(50);
    answer("a", a, "");
    answer("b", b, "");
  }

  private void submit(RequestType entry, long id, long timeoutMillis, Value field) {
    Requester requester =
        (ended, answer) -> {
          if (answer instanceof Answer.Refused refusal) {
            refused.add(ended + " " + refusal.reason());
            detail = refusal.detail();
          }
        };
    tracker.submit(
        tracker.session(CLIENT).orElseThrow(),
        entry,
        new Submission(
            id, id, SampleProgram.fields(entry.form().name(), field), timeoutMillis, requester));
  }

  private void write(long... ids) {
    for (long id : ids) {
      submit(SampleProgram.entry("command"), id, 100_000, Value.bytes("x".repeat(PAYLOAD)));
    }
  }

  private void read(long id) {
    RequestType put = SampleProgram.entry("put");
    Request plain = put.request();
    Request exempt =
        new Request(plain.relation(), plain.component(), plain.target(), plain.replies(), true);
    submit(
        new RequestType(
            put.number(),
            put.form(),
            put.details(),
            exempt,
            put.part(),
            put.instances(),
            put.rows(),
            put.answerSize(),
            put.ranges(),
            false,
            false),
        id,
        100_000,
        Value.of(5));
  }

  private void reply(long... ids) {
    for (long id : ids) {
      SampleProgram.reply(tracker, "committed", CLIENT, Value.of(id), Value.bytes("x"));
    }
  }

  @Test
  void concurrentWritesWaitForTheSmallestGrantAndAreRejectedWhenTheQuotaIsExceeded() {
    start(100 * ONE, 2 * ONE);
    write(1, 2, 3, 4, 5);
    read(6);
    assertEquals(List.of(1L, 2L, 6L), sent);
    reply(1);
    assertEquals(3, sent.size(), "a reply alone frees no credit");
    answer("b", 2 * ONE, "");
    assertEquals(List.of(1L, 2L, 6L, 3L), sent);
    reply(2);
    answer("b", 0, "the disk quota is exceeded");
    assertEquals(List.of("4 QUOTA", "5 QUOTA"), refused);
    assertEquals(4, sent.size());
    assertEquals(2, tracker.unanswered());
  }

  @Test
  void aFullNodeRejectsAllButExemptRequestsAndRetriesInFlightUntilItHasRoomAgain() {
    start(ONE, ONE);
    write(1);
    advance(500);
    answer("b", 0, "the disk quota is exceeded");
    write(1, 2);
    read(3);
    submit(SampleProgram.entry("note"), 4, 1_000, Value.of("no reply"));
    assertEquals(List.of(1L, 1L, 3L), sent);
    assertEquals(List.of("2 QUOTA", "4 QUOTA"), refused);
    assertTrue(detail.startsWith("b: the disk quota is exceeded; "), detail);
    assertTrue(
        detail.endsWith("an earlier attempt of the same request may have taken effect"), detail);
    reply(1);
    advance(50);
    answer("a", ONE, "");
    answer("b", ONE, "");
    write(2);
    assertEquals(List.of(1L, 1L, 3L, 2L), sent);
  }

  @Test
  void aRequestLargerThanTheGrantIsSentAlone() {
    start(1, 1);
    write(1, 2, 2);
    assertEquals(List.of(1L), sent);
    reply(1);
    answer("a", 1, "");
    assertEquals(List.of(1L), sent);
    answer("b", 1, "");
    assertEquals(List.of(1L, 2L), sent);
  }

  @Test
  void aHeldRequestThatTimesOutIsNeverSent() {
    start(0, ONE);
    submit(SampleProgram.entry("command"), 1, 100, Value.bytes("x"));
    advance(150);
    answer("a", ONE, "");
    assertEquals(List.of("1 TIME_OUT"), refused);
    assertEquals(List.of(), sent);
  }

  @Test
  void aNewRouterSendsNoWriteBeforeAFullNodeHasAnswered() {
    write(1);
    advance(1_000);
    answer("a", ONE, "");
    answer("b", 0, "full");
    assertEquals(List.of("1 QUOTA"), refused);
    assertEquals(List.of(), sent);
  }

  @Test
  void aNewRouterWaitsTwoSecondsForASilentNode() {
    outcomes.put("b", Outcome.CONNECTING);
    write(1);
    advance(2_000);
    answer("a", ONE, "");
    assertEquals(List.of(), sent);
    advance(50);
    assertEquals(List.of(1L), sent);
  }

  @Test
  void unreachableNodesLimitOnlyTheRequestsInFlight() {
    outcomes.putAll(Map.of("a", Outcome.UNREACHABLE, "b", Outcome.UNREACHABLE));
    advance(50);
    write(1, 2, 3, 4);
    assertEquals(4, sent.size());
    assertTrue(credit.shard(0).covers(7 * ONE));
    assertFalse(credit.shard(0).covers(8 * ONE));
    reply(1);
    advance(50);
    assertTrue(credit.shard(0).covers(8 * ONE));
  }

  @Test
  void aNodeThatHangsDoesNotStopWrites() {
    start(100 * ONE, ONE);
    write(1, 2);
    reply(1);
    advance(200);
    assertEquals(List.of(1L), sent);
    advance(50);
    assertEquals(List.of(1L, 2L), sent);
  }

  @Test
  void aFullNodeThatIsDownCountsForAMinute() {
    advance(50);
    answer("b", 0, "full");
    outcomes.put("b", Outcome.UNREACHABLE);
    advance(60_000);
    answer("a", 100 * ONE, "");
    write(1);
    advance(50);
    write(2);
    assertEquals(List.of("1 QUOTA"), refused);
    assertEquals(List.of(2L), sent);
  }
}
