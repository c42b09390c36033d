package dev.dedalus.engine;

import static dev.dedalus.engine.TwinNode.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepRules;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Both engines hold back the deliveries and firings of library revision 5 that a guard refuses. */
@Tag("tier-2")
class SendGuardTest {
  /** The measured share of the quota that a stored message without values takes. */
  private static final long MESSAGE_BYTES = 720;

  private static final String BODY = "b".repeat(5_000);
  private static final String PROGRAM =
      """
      program spread;
      request start(by: int, count: int in 0..9) sharded by by -> done;
      request schedule(by: int, count: int in 0..9) sharded by by -> done;
      reply done();
      channel post(by: int, count: int) sharded by by;
      channel note(by: int, n: int, body: string) sharded by by;
      service hub survives 0 {
        table executed(count: int, by: int) sharded by by;
        table alarms(by: int, count: int, due: int) key (by) fires at due sharded by by;
        post{by, count: n}        :~ start{by, count}, n in 0..count.
        alarms{by, count, due: 1} :+ schedule{by, count}.
        done{}                    :~ start{}.
        done{}                    :~ schedule{}.
        executed{by, count}       :+ post{by, count}.
        note{by, n, body: "%1$s"} :~ post{by, count}, n in 1..count.
        executed{by, count: -n}   :+ note{by, n}.
        executed{by, count}       :+ fired alarms{by, count}.
        note{by, n, body: "%1$s"} :~ fired alarms{by, count}, n in 1..count.
      }
      """
          .formatted(BODY);
  private static final int ELECTION_ROUNDS = 10;

  /** The stored plan of {@link #PROGRAM}. */
  private static final Placement REVISION_5 = TwinNode.stored("send-guard-5");

  private final TwinNode server = new TwinNode(REVISION_5, StepSettings.STANDARD);
  private long messagesMax;
  private long millis = 1_000;

  @BeforeEach
  void elect() {
    server.guardSends((messages, _) -> messages <= messagesMax);
    for (int round = 0; round < ELECTION_ROUNDS; round++) {
      settle(new Fact("raft::watch", Row.EMPTY));
    }
  }

  @Test
  void aRefusedMessageAndThoseBehindItStayPending() {
    reply(request("start", 1, 1, 7, 3), "done");
    Fact delivery = delivery();
    assertFalse(isExecuted(delivery));
    assertEquals(List.of(0L), executed(), "neither a request nor a silent message is guarded");

    messagesMax = 1;
    assertFalse(isExecuted(delivery));
    assertEquals(List.of(0L, 1L), executed());

    messagesMax = 3;
    assertTrue(isExecuted(delivery));
    assertEquals(List.of(0L, 1L, 2L, 3L), executed());
    assertEquals(1 + 2 + 3, server.compiled().rows(RouterProtocol.LETTERS + "note").size());
  }

  @Test
  void aRefusedTimerStaysDue() {
    reply(request("schedule", 1, 1, 7, 2), "done");
    settle(request(RouterProtocol.name(ToServer.PollStatus.class), true, 8));
    assertEquals(List.of(), executed());

    messagesMax = 2;
    settle(request(RouterProtocol.name(ToServer.PollStatus.class), true, 8));
    assertEquals(List.of(2L), executed());
  }

  @Test
  void theEstimateCoversEachMessageAndItsValues() {
    List<Long> estimates = new ArrayList<>();
    server.guardSends((messages, bytes) -> estimates.add(bytes / messages));
    reply(request("start", 1, 1, 7, 9), "done");
    isExecuted(delivery());
    assertFalse(estimates.isEmpty());
    long needed = MESSAGE_BYTES + BODY.length();
    assertTrue(estimates.stream().allMatch(bytes -> bytes >= needed), estimates::toString);
  }

  @Test
  void flowControlNeedsNoGuard() {
    Placement latest = TwinNode.placement(PROGRAM);
    assertFalse(
        StepRules.of(latest, latest.nodes().getFirst(), StepSettings.STANDARD)
            .containment()
            .guardsSends());
  }

  /** Collects the pending messages, as a courier would. */
  private Fact delivery() {
    Row mail =
        reply(
            request(RouterProtocol.name(ToServer.CollectMail.class), 0, 0, 8, 0),
            RouterProtocol.name(ToRouter.Mail.class));
    List<Value> letters =
        ((Value.SetValue) mail.get(1))
            .elements().stream()
                .<Value>map(letter ->
                    new Value.TupleValue(((Value.TupleValue) letter).elements().subList(0, 4)))
                .toList();
    return request(RouterProtocol.name(ToServer.Deliver.class), 1, new Value.SetValue(letters));
  }

  private boolean isExecuted(Fact delivery) {
    return reply(delivery, RouterProtocol.name(ToRouter.Receipt.class))
        .get(1)
        .equals(Value.of(true));
  }

  private List<Long> executed() {
    return server.compiled().rows("executed").stream()
        .map(row -> ((Value.IntValue) row.get(0)).value())
        .sorted()
        .toList();
  }

  private Row reply(Fact arrival, String relation) {
    List<Message> replies = settle(arrival);
    return replies.stream()
        .filter(reply -> reply.relation().endsWith(relation))
        .findFirst()
        .orElseThrow(() -> new AssertionError(replies))
        .row();
  }

  /** Runs steps until the server sends itself nothing more, and returns its replies. */
  private List<Message> settle(Fact first) {
    List<Message> replies = new ArrayList<>();
    Deque<Fact> arrivals = new ArrayDeque<>(List.of(first));
    while (!arrivals.isEmpty()) {
      millis++;
      ClockReading clock = new ClockReading(millis, millis);
      for (Message sent : server.sends(clock.addedTo(List.of(arrivals.remove())))) {
        if (sent instanceof Message(_, Value.ClientValue _, _)) {
          replies.add(sent);
        } else {
          arrivals.add(new Fact(sent.relation(), sent.row()));
        }
      }
    }
    return replies;
  }
}
