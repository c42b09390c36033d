package dev.dedalus.advice.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testing.Tested;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The edits for a component whose key changes, or gets lost on the way. */
class KeyChangeEditsTest {
  @Test
  void aHeadWithAnotherKeyGetsAChannel() throws IOException {
    CandidateEdit start = Edits.corpus("pubsub");

    CandidateEdit edit = ReliableHops.of(start, "broker").orElseThrow();

    assertEquals(
        List.of(
            "channel to_queue(topic: string, queue: string, number: int, body: bytes) reliable from topic to queue;",
            "to_queue@me(t, q, n, x) :~ numbered(t, n, _, _, x), binding(t, q), self(me).",
            "held(q, t, n, x)                 :- to_queue(t, q, n, x)."),
        Edits.lines(start, edit));
    assertTrue(CandidateEdits.isPartitionable(edit, "broker"));
    assertTrue(edit.differences().getFirst().startsWith("`held` now changes in a later step"));
    assertEquals(Optional.empty(), ReliableHops.of(edit, "broker"));
  }

  @Test
  void aRuleWithThreeKeysGetsTwoChannels() {
    CandidateEdit start = Edits.start(Tested.resource("/dev/dedalus/advice/mqtt.ded"));

    assertEquals(
        "send a reliable message where the key changes from `packet` to `topic` and from `topic` to `device`",
        CandidateEdits.of(start, "broker").getLast().summary());
  }

  @Test
  void aRuleThatJoinsTwoEventsIsNotDivided() {
    CandidateEdit start =
        Edits.start(
            """
            program p;
            request link(id: int, a: int, b: int) -> done;
            request move(id: int, a: int) -> done;
            reply done(id: int);
            component store {
              table links(a: int, b: int);
              table moved(b: int, a: int);
              links(a, b) :- link(_, _, a, b).
              moved(b, a) :+ move(_, _, a), links(a, b), link(_, _, _, b).
              done@c(id)  :~ move(c, id, _).
              done@c(id)  :~ link(c, id, _, _).
            }
            """);

    assertEquals(Optional.empty(), ReliableHops.of(start, "store"));
  }

  @Test
  void aDroppedKeyReturnsOnTheShortestWay() throws IOException {
    CandidateEdit start = Edits.corpus("sinfonia");

    List<CandidateEdit> edits = RestoredKey.of(start, "memory");

    assertEquals(List.of("carry `address` in `decision` and `involved`"), Edits.summaries(edits));
    assertTrue(
        Edits.lines(start, edits.getFirst())
            .contains("table lock(address: string, txn: tid) until decision(txn, _, address);"));
    assertTrue(CandidateEdits.isPartitionable(edits.getFirst(), "memory"));
  }
}
