package dev.dedalus.library;

import static dev.dedalus.faults.FaultyCluster.process;
import static dev.dedalus.library.PaxosCluster.replica;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.faults.FaultyCluster;
import dev.dedalus.faults.RetryingClient;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.simulation.network.SimulationSettings;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retry-only requests and the expiry of answers. */
class StoredAnswersTest {
  private static final long RETRY_ONLY = StoredAnswers.RETRY_ONLY;
  private static final int ROUNDS_MAX = 150;

  /** Returns the distinct replies to a request, without letting time pass. */
  private static String send(
      FaultyCluster group, int client, long id, long low, List<Object> request) {
    int before = group.replies().size();
    Object[] fields = request.subList(1, request.size()).toArray();
    group.client(client).withLow(low).submit(id, request.getFirst().toString(), fields);
    group.deliver();
    return group.replies().stream()
        .skip(before)
        .map(reply ->
            reply.relation().equals("client::reject")
                ? ((Value.StringValue) reply.row().get(1)).value()
                : reply.relation() + reply.row())
        .distinct()
        .collect(Collectors.joining(" and "));
  }

  private static List<Object> write(String library, String name) {
    return switch (library) {
      case "lock", "sharded-lock" -> List.of("acquire", name, 1_000_000);
      case "log" -> List.of("append", Value.bytes(name));
      case "twopc" -> List.of("deposit", name, 5);
      default -> List.of("put", name, "v");
    };
  }

  private static FaultyCluster start(Placement placement) {
    FaultyCluster group =
        new FaultyCluster(
            new StepFunctionCache(placement),
            1,
            SimulationSettings.of(0).withManualTimers(),
            ROUNDS_MAX);
    group.awaitReady();
    group.rounds(3);
    return group;
  }

  /** A Paxos leader omits a minute while the previous one is in flight. */
  private static void minutes(String library, FaultyCluster group, int count) {
    for (int minute = 0; minute < count; minute++) {
      if (library.equals("kv")) {
        List<Row> before = group.rows(replica(0), "paxos::started");
        group.await(() -> !before.equals(group.rows(replica(0), "paxos::started")), "a minute");
      } else {
        group.rounds(library.equals("raft") ? 1 : 6);
      }
    }
  }

  private static int storedRows(Placement placement, FaultyCluster group) {
    int rows = 0;
    for (PhysicalNode node : placement.nodes()) {
      for (String table : StoredAnswers.tables(placement.program(), node.component())) {
        rows += group.retained(node.logical(), table).size();
      }
    }
    return rows;
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "raft", "lock", "sharded-lock", "log", "chain", "twopc"})
  void aRetryOnlyRequestGetsItsAnswerOrHasNoEffect(String library) {
    Placement placement = LibraryVariant.asWritten(library);
    FaultyCluster group = start(placement);
    String answer = send(group, 1, 1, 1, write(library, "a"));
    group.rounds(1);
    int rows = storedRows(placement, group);
    assertTrue(rows > 0);

    assertEquals(answer, send(group, 1, 1, RETRY_ONLY, write(library, "a")));
    assertEquals("answer-budget", send(group, 2, 1, RETRY_ONLY, write(library, "b")));
    assertEquals("answer-budget", send(group, 1, 2, RETRY_ONLY - 1, write(library, "b")));
    assertEquals(rows, storedRows(placement, group));
    String later = send(group, 2, 1, 1, write(library, "b"));
    assertTrue(later.startsWith(answer.substring(0, answer.indexOf('('))), later);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "raft", "chain", "twopc"})
  void anAnswerLastsTenMinutesAndLittleLonger(String library) {
    Placement placement = LibraryVariant.asWritten(library);
    FaultyCluster group = start(placement);
    for (int client = 1; client <= 2; client++) {
      send(group, client, 1, 1, write(library, "a"));
      minutes(library, group, 1);
      int rows = storedRows(placement, group);
      minutes(library, group, 9);
      assertEquals(rows, storedRows(placement, group));
      minutes(library, group, library.equals("kv") ? 2 : 1);
      if (library.equals("chain") || library.equals("twopc")) {
        // The simulation delays `forget`, but the count of idle periods restarts at the expiry.
        for (Row idle : group.rows(placement.nodes().getFirst().logical(), "idle")) {
          assertTrue(((Value.IntValue) idle.get(1)).value() < 6, idle.toString());
        }
      } else {
        assertEquals("answer-budget", send(group, client, 1, RETRY_ONLY, write(library, "a")));
      }
      // Rows are forgotten only between steps.
      for (int step = 0; step < 100 && storedRows(placement, group) > 0; step++) {
        send(group, 3, 1, RETRY_ONLY, write(library, "a"));
        group.rounds(1);
      }
      assertEquals(0, storedRows(placement, group));
    }
  }

  /** The rebuilt replica has seen fewer minutes than its peer. */
  @Test
  void replicasExpireAnAnswerAtTheSameSlotAfterATransfer() {
    FaultyCluster group =
        start(
            LibraryVariant.check(
                ProgramLibrary.text("kv").orElseThrow(),
                Map.of(),
                Map.of(
                    "lib/paxos/machine.ded",
                    Map.of("const minutes = 10;", "const minutes = 30;"))));
    List<Object> create = List.of("create", "a", "v");
    assertEquals("was_created(1)", send(group, 1, 1, 1, create));
    group.rounds(4);
    group.replaceDisk(replica(1));
    group.awaitReady();
    List<String> replies = new ArrayList<>();
    for (int minute = 0; minute < 32; minute++) {
      replies.add(send(group, 1, 1, 1, create));
      minutes("kv", group, 1);
    }
    assertEquals(
        List.of("was_created(1)", "was_present(1, \"v\")"), replies.stream().distinct().toList());
  }

  @Test
  void aReadWithoutAKeyStoresNothingEvenInTheLog() {
    Placement placement =
        LibraryVariant.check(
            ProgramLibrary.text("kv").orElseThrow(),
            Map.of(),
            Map.of(
                "lib/paxos/reads/proposer.ded",
                Map.of("leads(_), usable(_).", "leads(_), usable(nobody).")));
    FaultyCluster group = start(placement);
    long slot = group.number(replica(0), "paxos::at");
    assertEquals("absent(2)", send(group, 1, 2, 1, List.of("get", "a")));
    assertEquals("absent(1)", send(group, 2, 1, RETRY_ONLY - 1, List.of("get", "a")));
    assertEquals("answer-budget", send(group, 3, 1, RETRY_ONLY, List.of("get", "a")));
    assertEquals(slot + 3, group.number(replica(0), "paxos::at"));
    assertEquals(0, storedRows(placement, group));
  }

  @Test
  void aStateMachineWithoutChunksHonorsTheBudget() throws IOException {
    String text =
        Files.readString(Path.of("src/test/resources/dev/dedalus/library/one-message.ded"));
    FaultyCluster group = start(LibraryVariant.check(text, Map.of(), Map.of()));
    assertEquals("stored(1)", send(group, 1, 1, 1, List.of("put", "a", "v")));
    assertEquals("stored(1)", send(group, 1, 1, RETRY_ONLY, List.of("put", "a", "v")));
    assertEquals("answer-budget", send(group, 2, 1, RETRY_ONLY, List.of("delete", "a")));
    assertEquals("found(1, \"v\")", send(group, 3, 1, 1, List.of("get", "a")));
  }

  /** Revision 3 numbered the periods by tens of minutes. */
  @Test
  void sessionsOfRevisionThreeLastAndThenExpire() {
    Placement placement = LibraryVariant.asWritten("kv");
    FaultyCluster group = start(placement);
    // Writes advance the log. Minutes would leave an expiry in flight, which revision 3 never has.
    for (int id = 1; id <= 30; id++) {
      assertEquals("stored(" + id + ")", send(group, 2, id, id, write("kv", "b")));
    }
    assertEquals("stored(5)", send(group, 1, 5, 5, write("kv", "a")));
    for (int replica = 0; replica < 2; replica++) {
      List<Fact> facts = new ArrayList<>(group.network().state(process(replica(replica))).facts());
      facts.removeIf(fact ->
          List.of("paxos::era", "paxos::session", "paxos::started").contains(fact.relation()));
      long slot = group.number(replica(replica), "paxos::at") - 1;
      facts.add(new Fact("paxos::era", Row.of(tuple(29, slot, 12))));
      facts.add(new Fact("paxos::session", Row.of(new ClientValue(0, 1), tuple(2, 5))));
      group.network().rollBack(process(replica(replica)), facts);
      group.network().start(replica(replica));
    }
    group.rounds(10);
    assertEquals("stored(5)", send(group, 1, 5, RETRY_ONLY, write("kv", "a")));
    assertEquals("", send(group, 1, 4, 4, write("kv", "a")), "below the session's low");
    group.await(() -> storedRows(placement, group) == 0, "all rows are deleted");
  }

  private static Value tuple(Object... values) {
    return new Value.TupleValue(RetryingClient.values(values));
  }
}
