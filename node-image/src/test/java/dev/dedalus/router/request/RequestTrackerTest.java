package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RequestTrackerTest {
  private static final ClientValue ANNA = new ClientValue(1, 1);

  private final List<String> sent = new ArrayList<>();
  private final List<String> ended = new ArrayList<>();
  private final Set<String> lost = new HashSet<>();
  private final List<Runnable> onBreak = new ArrayList<>();
  private long nanos;
  private final Requester requester =
      (id, answer) ->
          ended.add(
              switch (answer) {
                case Answer.Replied replied -> id + " " + text(replied);
                case Answer.Refused refused -> id + " " + refused.reason();
              });
  private final RequestTracker tracker = desk(RouterLimits.standard());

  private RequestTracker desk(RouterLimits limits) {
    return new RequestTracker(
        SampleProgram.entries(),
        SampleProgram.placement(),
        new FakeNodeLinks(
            (node, relation, row) -> sent.add(node.name() + " " + relation + row),
            node -> !lost.contains(node),
            () -> nanos,
            onBreak::add),
        SampleProgram.unlimitedCredit(),
        limits,
        0);
  }

  private static String text(Answer.Replied answer) {
    return answer.reply().name() + answer.reply().codec().row(answer.row());
  }

  private static void committed(RequestTracker at, long id) {
    SampleProgram.reply(at, "committed", ANNA, Value.of(id), Value.bytes("x"));
  }

  private void stored(long id) {
    SampleProgram.reply(tracker, "stored", ANNA, Value.of(id));
  }

  private static WireInput payload() {
    return SampleProgram.fields("command", Value.bytes("x"));
  }

  private static WireInput key() {
    return SampleProgram.fields("put", Value.of(5));
  }

  private static WireInput text() {
    return SampleProgram.fields("note", Value.of("a"));
  }

  private void command(RequestTracker at, Session session, long id, long timeoutMillis) {
    at.submit(
        session,
        SampleProgram.entry("command"),
        new Submission(id, id, payload(), timeoutMillis, requester));
  }

  private void put(Session session, long id) {
    Submission request = new Submission(id, id, key(), 10_000, requester);
    tracker.submit(session, SampleProgram.entry("put"), request);
  }

  private static String node(String sending) {
    return sending.substring(0, sending.indexOf(' '));
  }

  private static long id(String sending) {
    int from = sending.indexOf(", ") + 2;
    return Long.parseLong(sending, from, sending.indexOf(',', from), 10);
  }

  @Test
  void firstReplyAnswersAndLaterOnesAreDropped() {
    Session session = tracker.session(ANNA).orElseThrow();
    session.connect(reply -> ended.add("further " + text(reply)), false);
    command(tracker, session, 7, 100);
    committed(tracker, 7);
    committed(tracker, 7);
    assertEquals(List.of("leader-0-0 command(" + ANNA + ", 7, 0x78)"), sent);
    assertEquals(List.of("7 committed(7, 0x78)"), ended);
    assertEquals(1, tracker.counters().repliesDropped.get());
    assertEquals(0, tracker.unanswered());
  }

  @Test
  void howLongRequestsWaitIsCountedOnceTheyAreAnswered() {
    Session session = tracker.session(ANNA).orElseThrow();
    nanos = 1_000_000;
    command(tracker, session, 7, 100);
    command(tracker, session, 8, 100);
    nanos += 250_000;
    committed(tracker, 7);
    committed(tracker, 7);
    long[] counted =
        tracker.counters().waits.buckets().stream()
            .filter(bucket -> bucket.getUpperBound() == 256e-6)
            .mapToLong(bucket -> bucket.getCount())
            .toArray();
    assertArrayEquals(new long[] {1}, counted);
  }

  @Test
  void sessionThatAskedForAllRepliesGetsLaterOnes() {
    Session session = tracker.session(ANNA).orElseThrow();
    session.connect(reply -> ended.add("further " + text(reply)), true);
    command(tracker, session, 7, 100);
    committed(tracker, 7);
    committed(tracker, 7);
    assertEquals(List.of("7 committed(7, 0x78)", "further committed(7, 0x78)"), ended);
  }

  @Test
  void repliesThatAnswerNothingReachTheSession() {
    Session session = tracker.session(ANNA).orElseThrow();
    session.connect(reply -> ended.add("further " + text(reply)), false);
    SampleProgram.reply(tracker, "news", ANNA, Value.of("hello"));
    assertEquals(List.of("further news(\"hello\")"), ended);
  }

  @Test
  void replyOfAnotherRequestDoesNotAnswer() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 7, 100);
    stored(7);
    assertEquals(List.of(), ended);
    SampleProgram.reply(tracker, "failed", ANNA, Value.of(7));
    assertEquals(List.of("7 failed(7)"), ended);
  }

  @Test
  void timesOutOnceAndForgetsTheSession() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 1, 100);
    tracker.advance(99);
    assertEquals(List.of(), ended);
    tracker.advance(150);
    tracker.advance(10_000);
    assertEquals(List.of("1 TIME_OUT"), ended);
    assertEquals(0, tracker.sessions());
    assertEquals(0, tracker.unanswered());
  }

  @Test
  void eachOfManyRequestsTimesOutAtItsOwnTime() {
    Session session = tracker.session(ANNA).orElseThrow();
    int count = 100;
    for (int id = 1; id <= count; id++) {
      command(tracker, session, id, (count + 1L - id) * TimerWheel.TICK_MILLIS);
    }
    for (int tick = 1; tick <= count; tick++) {
      tracker.advance((long) tick * TimerWheel.TICK_MILLIS);
      assertEquals(List.of((count + 1 - tick) + " TIME_OUT"), ended);
      ended.clear();
    }
  }

  @Test
  void repeatThatWaitsLessTimesOutFirst() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 7, 5_000);
    command(tracker, session, 7, 100);
    tracker.advance(100);
    committed(tracker, 7);
    assertEquals(List.of("7 TIME_OUT", "7 committed(7, 0x78)"), ended);
  }

  @Test
  void refusesBeyondTheWindow() {
    RequestTracker narrow = desk(RouterLimits.standard().withWindow(2));
    Session session = narrow.session(ANNA).orElseThrow();
    for (int id = 1; id <= 3; id++) {
      command(narrow, session, id, 100);
    }
    assertEquals(List.of("3 BUSY"), ended);
    committed(narrow, 1);
    command(narrow, session, 4, 100);
    assertEquals(List.of("3 BUSY", "1 committed(1, 0x78)"), ended);
    assertEquals(3, sent.size());
  }

  @Test
  void repeatedRequestIsSentAgainAndAnswersEveryRequester() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 1, 100);
    List<String> other = new ArrayList<>();
    tracker.submit(
        session,
        SampleProgram.entry("command"),
        new Submission(
            1, 1, payload(), 500, (id, answer) -> other.add(answer.getClass().getSimpleName())));
    tracker.advance(200);
    assertEquals(List.of("1 TIME_OUT"), ended);
    committed(tracker, 1);
    assertEquals(List.of("Replied"), other);
    assertEquals(2, sent.size());
  }

  @Test
  void clientThatRepeatsARequestIsToldOfEachThatTimesOut() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 1, 100);
    command(tracker, session, 1, 300);
    command(tracker, session, 2, 1_000);
    tracker.advance(100);
    assertEquals(List.of("1 TIME_OUT"), ended);
    assertEquals(2, tracker.unanswered());
    tracker.advance(300);
    assertEquals(List.of("1 TIME_OUT", "1 TIME_OUT"), ended);
    assertEquals(1, tracker.unanswered());
  }

  @Test
  void onceStoppingRefusesWhatIsNewAndAnswersWhatIsOpen() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 1, 100);
    tracker.stop();
    command(tracker, session, 2, 100);
    command(tracker, session, 1, 100);
    tracker.submitNext(session, SampleProgram.entry("note"), text(), 100, requester);
    assertEquals(List.of("2 STOPPING", "1 STOPPING"), ended);
    assertEquals(2, sent.size());
    committed(tracker, 1);
    assertEquals(List.of("1 committed(1, 0x78)", "1 committed(1, 0x78)"), ended.subList(2, 4));
    assertEquals(0, tracker.unanswered());
    assertEquals(0, tracker.sessions());
  }

  @Test
  void givingUpTellsEveryoneWhoWaits() {
    Session session = tracker.session(ANNA).orElseThrow();
    command(tracker, session, 1, 100);
    command(tracker, session, 2, 100);
    command(tracker, session, 2, 100);
    tracker.giveUp();
    tracker.advance(10_000);
    assertEquals(List.of("1 TIME_OUT", "2 TIME_OUT", "2 TIME_OUT"), ended);
    assertEquals(0, tracker.unanswered());
    assertEquals(0, tracker.sessions());
  }

  @Test
  void fillsIdAndLow() {
    Session session = tracker.session(ANNA).orElseThrow();
    session.connect(reply -> {}, false);
    for (int i = 0; i < 3; i++) {
      tracker.submitNext(session, SampleProgram.entry("put"), key(), 100_000, requester);
    }
    stored(1);
    tracker.submitNext(session, SampleProgram.entry("put"), key(), 100_000, requester);
    List<String> rows = sent.stream().map(text -> text.substring(text.indexOf(','))).toList();
    assertEquals(List.of(", 1, 1, 5)", ", 2, 1, 5)", ", 3, 1, 5)", ", 4, 2, 5)"), rows);
  }

  @Test
  void tryingAnotherInstanceAfterATimeOut() {
    Session session = tracker.session(ANNA).orElseThrow();
    tracker.submitNext(session, SampleProgram.entry("put"), key(), 2_500, requester);
    tracker.advance(1_000);
    tracker.advance(2_000);
    tracker.advance(3_000);
    assertEquals(3, sent.stream().map(RequestTrackerTest::node).distinct().count());
    assertEquals(List.of("1 TIME_OUT"), ended);
  }

  @Test
  void aBrokenLinkSendsOnlyItsRequestsElsewhereAtOnce() {
    Session session = tracker.session(ANNA).orElseThrow();
    for (int i = 0; i < 3; i++) {
      tracker.submitNext(session, SampleProgram.entry("put"), key(), 2_500, requester);
    }
    lost.add(node(sent.getFirst()));

    onBreak.forEach(Runnable::run);
    onBreak.forEach(Runnable::run);

    assertEquals(4, sent.size());
    assertEquals(node(sent.get(1)), node(sent.getLast()));
  }

  @Test
  void aBusyInstanceKeepsItsRequests() {
    Session session = tracker.session(ANNA).orElseThrow();
    for (int id = 1; id <= 8; id++) {
      put(session, id);
    }
    for (int id = 1; id < 8; id++) {
      tracker.advance(300L * id);
      stored(id);
    }
    assertEquals(8, sent.size());
    tracker.advance(3_000);
    assertEquals(9, sent.size(), "one that answers nothing any more loses them");
  }

  /**
   * A slow instance answers many requests at once, after each step, and those in its queue wait.
   */
  @Test
  void aSlowInstanceKeepsItsRequests() {
    Session session = tracker.session(ANNA).orElseThrow();
    int burst = 1_000;
    int bursts = 10;
    for (int id = 1; id <= 2 * burst; id++) {
      put(session, id);
    }
    for (int done = 0; done < bursts; done++) {
      for (int passed = 0; passed < 1_200; passed += 50) {
        tracker.advance(1_200L * done + passed);
      }
      for (int id = done * burst + 1; id <= (done + 1) * burst; id++) {
        SampleProgram.reply(tracker, "stored", ANNA, Value.of(id));
        put(session, id + 2 * burst);
      }
    }
    assertEquals(bursts * burst, ended.size());
    int repeats = sent.size() - (bursts + 2) * burst;
    assertTrue(repeats <= 12 * bursts, repeats + " repeats, more than ten a second");
  }

  /** Most of what it has follows once another one answers what it did not. */
  @Test
  void aSilentInstanceLosesItsRequests() {
    Session session = tracker.session(ANNA).orElseThrow();
    int all = 100;
    for (int id = 1; id <= all; id++) {
      put(session, id);
    }
    tracker.advance(1_000);
    assertEquals(all + 1, sent.size());
    stored(id(sent.getLast()));
    tracker.advance(1_250);
    assertEquals(2 * all, sent.size());
  }

  /** What was asked long after it is answered: it is lost. */
  @Test
  void whatAnInstancePassesOverGoesToAnother() {
    Session session = tracker.session(ANNA).orElseThrow();
    put(session, 1);
    for (int id = 2; id <= 6; id++) {
      tracker.advance(200L * id);
      put(session, id);
      stored(id);
    }
    assertEquals(
        List.of(1L, 2L, 3L, 4L, 1L, 5L, 6L), sent.stream().map(RequestTrackerTest::id).toList());
  }

  @Test
  void requestsWithoutASessionOfTheirOwnTakeTurnsAtInstances() {
    Session session = tracker.session(ANNA).orElseThrow();
    for (int i = 0; i < 3; i++) {
      tracker.submitNext(session, SampleProgram.entry("put"), key(), 2_500, requester);
    }
    assertEquals(3, sent.stream().map(RequestTrackerTest::node).distinct().count());
  }

  @Test
  void aSessionStaysAtItsInstanceWhileThatCanBeReached() {
    Session session = tracker.session(ANNA).orElseThrow();
    put(session, 1);
    put(session, 2);
    String home = node(sent.get(0));
    lost.add(home);
    put(session, 3);
    put(session, 4);
    lost.clear();
    put(session, 5);
    List<String> nodes = sent.stream().map(RequestTrackerTest::node).toList();
    String other = nodes.get(2);
    assertNotEquals(home, other);
    assertEquals(List.of(home, home, other, other, home), nodes);
  }

  @Test
  void whatNoInstanceCanBeReachedForWaitsAtItsOwn() {
    Session session = tracker.session(ANNA).orElseThrow();
    put(session, 1);
    lost.addAll(List.of("store-0-0", "store-1-0", "store-2-0"));
    put(session, 2);
    assertEquals(node(sent.get(0)), node(sent.get(1)));
  }

  @Test
  void theOnlyReachableInstanceGetsTheRequestAgain() {
    Session session = tracker.session(ANNA).orElseThrow();
    put(session, 1);
    lost.addAll(List.of("store-0-0", "store-1-0", "store-2-0"));
    lost.remove(node(sent.get(0)));
    tracker.advance(1_000);
    assertEquals(List.of(sent.get(0), sent.get(0)), sent);
    lost.clear();
    tracker.advance(2_000);
    assertEquals(3, sent.size());
    assertNotEquals(node(sent.get(0)), node(sent.get(2)));
  }

  @Test
  void sendsToAllInstancesWithoutWaiting() {
    Session session = tracker.session(ANNA).orElseThrow();
    tracker.submitNext(session, SampleProgram.entry("note"), text(), 100, requester);
    assertEquals(
        List.of("store-0-0", "store-1-0", "store-2-0"),
        sent.stream().map(RequestTrackerTest::node).toList());
    assertEquals(0, tracker.sessions());
  }
}
