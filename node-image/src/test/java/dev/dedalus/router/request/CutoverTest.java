package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.router.request.Answer.Refused;
import dev.dedalus.transport.HomeRouter;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.transport.forwarding.Forward;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CutoverTest {
  private static final ClientValue ANNA = HomeRouter.drawn(0, 1, 1);

  private final List<String> atNodes = new ArrayList<>();
  private final List<String> ended = new ArrayList<>();
  private final Requester requester =
      (id, answer) ->
          ended.add(id + " " + (answer instanceof Refused refused ? refused.reason() : "replied"));
  private final FakeSuccessors successors = new FakeSuccessors();
  private final RouterLimits limits = RouterLimits.standard().withWindow(2);
  private final RequestTracker tracker =
      new RequestTracker(
          SampleProgram.entries(),
          SampleProgram.placement(),
          new FakeNodeLinks((_, relation, _) -> atNodes.add(relation), _ -> true),
          SampleProgram.unlimitedCredit(),
          limits,
          0);
  private final Cutover cutover = tracker.cutover();
  private final FakeRouterLinks routers = new FakeRouterLinks();
  private final RequestForwarder forwarder =
      new RequestForwarder(1, tracker, SampleProgram.replies(), routers, limits);

  private static final class FakeSuccessors implements SuccessorLinks {
    final List<Forward> sent = new ArrayList<>();
    final List<Integer> receivers = new ArrayList<>();
    final Set<Integer> down = new HashSet<>();
    boolean sameProgram = true;

    @Override
    public int count() {
      return 2;
    }

    @Override
    public boolean isOpen(int successor) {
      return !down.contains(successor);
    }

    @Override
    public boolean isWritable(int successor) {
      return true;
    }

    @Override
    public boolean accepts(int successor, RequestType entry) {
      return sameProgram;
    }

    @Override
    public void send(int successor, Forward request) {
      receivers.add(successor);
      sent.add(request);
    }
  }

  private Submission submission(String request, long id) {
    Value field =
        request.equals("put")
            ? Value.of(5)
            : request.equals("note") ? Value.of("a") : Value.bytes("a");
    return new Submission(id, 1, SampleProgram.fields(request, field), 5_000, requester);
  }

  private void submit(String request, long id) {
    tracker.submit(ANNA, SampleProgram.entry(request), submission(request, id));
  }

  private void submitAbroad(String request, long id) {
    forwarder.submit(0, ANNA, SampleProgram.entry(request), submission(request, id));
  }

  private void advance(long nowMillis) {
    tracker.advance(nowMillis);
    forwarder.review();
  }

  private void refuseLast(RefusalReason reason) {
    cutover.answered(successors.sent.getLast().ticket(), new Refused(reason, ""));
  }

  @Test
  void holdSendsNothingAndResumeSendsEverythingInOrder() {
    submit("put", 1);
    cutover.hold();
    submit("command", 2);
    submit("note", 3);
    submit("put", 1);
    advance(3_000);
    assertEquals(List.of("put"), atNodes);
    assertTrue(cutover.awaitsNodes());
    cutover.resume();
    assertEquals(List.of("put", "command", "note", "note", "note"), atNodes);
  }

  @Test
  void heldRequestsHaveTheUsualLimitsAndTimeouts() {
    cutover.hold();
    LongStream.rangeClosed(1, 3).forEach(id -> submit("put", id));
    LongStream.rangeClosed(4, 6).forEach(id -> submit("note", id));
    assertEquals(List.of("3 BUSY", "6 BUSY"), ended);
    assertFalse(cutover.awaitsNodes());
    advance(5_000);
    assertEquals(Set.of("1 TIME_OUT", "2 TIME_OUT"), Set.copyOf(ended.subList(2, 4)));
    cutover.forward(successors);
    assertEquals(List.of(4L, 5L), successors.sent.stream().map(Forward::id).toList());
    assertEquals(0, tracker.sessions());
  }

  @Test
  void requestIsForwardedWithTheRestOfItsTimeout() {
    cutover.hold();
    submit("put", 7);
    advance(2_000);
    cutover.forward(successors);
    Forward sent = successors.sent.getFirst();
    assertEquals(
        new Forward(
            1, ANNA, SampleProgram.entry("put").number(), 7, 1, 3_000, false, sent.fields()),
        sent);
    assertEquals(
        Row.of(Value.of(5)), SampleProgram.entry("put").rows().fields().row(sent.fields()));
  }

  @ParameterizedTest
  @EnumSource(names = {"BUSY", "QUOTA", "STOPPING"})
  void requestThatWasSentIsNeverReportedAsNotSent(RefusalReason reason) {
    submit("put", 1);
    cutover.forward(successors);
    for (long now = Cutover.RETRY_MILLIS; now <= 5_000; now += Cutover.RETRY_MILLIS) {
      refuseLast(reason);
      advance(now);
    }
    assertEquals(List.of("1 TIME_OUT"), ended);
    assertEquals(50, successors.sent.size());
    assertEquals(List.of(0, 1, 0), successors.receivers.subList(0, 3));
  }

  @Test
  void quotaOfTheNextPlanRejectsARequestThatWasNeverSent() {
    cutover.forward(successors);
    submit("put", 1);
    refuseLast(RefusalReason.QUOTA);
    assertEquals(List.of("1 QUOTA"), ended);
  }

  @Test
  void requestThatIsNotToAnyIsAnsweredWithinTheGraceOrNotAtAll() {
    submit("command", 1);
    submit("command", 2);
    cutover.forward(successors);
    SampleProgram.reply(tracker, "failed", ANNA, Value.of(1));
    advance(Cutover.GRACE_MILLIS);
    assertEquals(List.of("1 replied", "2 TIME_OUT"), ended);
    assertEquals(List.of(), successors.sent);
  }

  @Test
  void onlyRequestsToAnySurviveTheirSuccessor() {
    cutover.forward(successors);
    submit("put", 1);
    submit("command", 2);
    successors.down.add(0);
    cutover.disconnected(0);
    assertEquals(List.of("2 TIME_OUT"), ended);
    assertEquals(List.of(0, 0, 1), successors.receivers);
    assertTrue(successors.sent.getLast().again());
  }

  @Test
  void changedRequestIsNotSent() {
    submit("put", 1);
    cutover.hold();
    submit("put", 2);
    successors.sameProgram = false;
    cutover.forward(successors);
    submit("note", 3);
    assertEquals(List.of("1 TIME_OUT", "2 STOPPING", "3 STOPPING"), ended);
    assertEquals(List.of(), successors.sent);
  }

  @Test
  void requestsForAnotherHomeWaitHereDuringAHold() {
    cutover.hold();
    submitAbroad("command", 1);
    advance(1_000);
    assertEquals(List.of(), routers.sent);
    cutover.resume();
    forwarder.review();
    assertEquals(1, routers.sent.size());
    assertEquals(List.of(), atNodes);
  }

  @Test
  void onlyRequestsToAnyAreTakenFromASilentHomeAndGivenBack() {
    submitAbroad("put", 1);
    submitAbroad("command", 2);
    routers.state = RouterChannels.State.CONNECTING;
    advance(RequestForwarder.CONNECT_MILLIS);
    assertEquals(List.of("put"), atNodes);
    routers.state = RouterChannels.State.OPEN;
    forwarder.review();
    assertEquals(3, routers.sent.size());
    assertEquals(0, tracker.unanswered());
    assertEquals(List.of(), ended);
  }

  @Test
  void requestTakenFromADeadHomeIsNeverReportedAsNotSent() {
    submitAbroad("put", 1);
    submit("put", 2);
    submit("put", 3);
    routers.state = RouterChannels.State.DOWN;
    advance(50);
    assertEquals(List.of(), ended);
    SampleProgram.reply(tracker, "stored", ANNA, Value.of(2));
    advance(100);
    SampleProgram.reply(tracker, "stored", ANNA, Value.of(1));
    assertEquals(List.of("2 replied", "1 replied"), ended);
  }

  @Test
  void requestsWaitForTheExitOfAHomeThatHasAnnouncedIt() throws MalformedFrameException {
    submitAbroad("command", 1);
    forwarder.answered(
        0, Row.of(Value.of(RouterRelations.EXIT_TICKET), Value.of(0), Value.bytes("")));
    Value stopping = Value.of(-RefusalReason.STOPPING.number());
    forwarder.answered(0, Row.of(routers.sent.getFirst().get(0), stopping, Value.bytes("")));
    submitAbroad("command", 2);
    advance(1_000);
    assertEquals(1, routers.sent.size());
    routers.state = RouterChannels.State.DOWN;
    forwarder.review();
    assertEquals(List.of("command", "command"), atNodes);
    assertEquals(List.of(), ended);
  }
}
