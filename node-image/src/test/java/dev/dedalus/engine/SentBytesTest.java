package dev.dedalus.engine;

import static dev.dedalus.engine.TwinNode.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.ClockReading;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.RequestBudget;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages are written rows, so the copies of a value in them count against a request's budget. */
@Tag("tier-2")
class SentBytesTest {
  private static final String PROGRAM =
      """
      program spread;
      request post(by: int, count: int in 1..99, body: string, draft: bool) sharded by by -> done;
      reply done();
      channel note(by: int, n: int, body: string) sharded by by;
      service hub survives 0 {
        table seen(by: int, n: int) sharded by by;
        note{by, n, body}   :~ post{by, count, body}, n in 1..count.
        reject("invalid", "a draft") :~ post{draft: true}.
        done{}              :~ post{}.
        seen{by, n}         :+ note{by, n}.
      }
      """;
  private static final String BODY = "b".repeat(5_000);
  private static final StepLimits LIMITS =
      StepLimits.STANDARD.withRequestBudget(new RequestBudget(10_000_000, 20L * BODY.length()));
  private static final int ELECTION_ROUNDS = 10;

  private long millis = 1_000;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFanOutOfALargeValueFailsAlone(boolean isOfRevision5) {
    Placement placement =
        isOfRevision5 ? TwinNode.stored("sent-bytes-5") : TwinNode.placement(PROGRAM);
    CompiledNode server =
        new TwinNode(placement, StepSettings.STANDARD.withLimits(LIMITS)).compiled();
    for (int round = 0; round < ELECTION_ROUNDS; round++) {
      settle(server, new Fact("raft::watch", Row.EMPTY));
    }

    String refusal = settle(server, request("post", 1, 1, 7, 99, BODY, false));
    assertTrue(refusal.contains("exceeded its budget"), refusal);
    assertEquals(0, pending(server));

    String rejection = settle(server, request("post", 2, 2, 7, 99, BODY, true));
    assertTrue(rejection.contains("a draft"), "it writes nothing, but got " + rejection);

    settle(server, request("post", 3, 3, 7, 19, BODY, false));
    assertEquals(19, pending(server));
  }

  private static int pending(CompiledNode server) {
    return server.rows(RouterProtocol.LETTERS + "note").size();
  }

  /** Runs steps until the server sends itself nothing more, and returns its replies. */
  private String settle(CompiledNode server, Fact first) {
    List<Message> replies = new ArrayList<>();
    Deque<Fact> arrivals = new ArrayDeque<>(List.of(first));
    while (!arrivals.isEmpty()) {
      millis++;
      List<Fact> facts = new ClockReading(millis, millis).addedTo(List.of(arrivals.remove()));
      for (Message sent : server.step(facts, StepBatch.EMPTY).sends()) {
        if (sent instanceof Message(_, Value.ClientValue _, _)) {
          replies.add(sent);
        } else {
          arrivals.add(new Fact(sent.relation(), sent.row()));
        }
      }
    }
    return replies.toString();
  }
}
