package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.WorkloadData;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MeterTest {
  private static final Traffic COMMANDS = traffic("command", 16);

  private final Placement voting = Parsed.library("benchmark/voting");

  @Test
  void countsWhatARequestCauses() {
    Measurement measured = Meter.measure(voting, COMMANDS);
    assertEquals(1.0, measured.messages(Route.CLIENT, "command"));
    assertEquals(3.0, measured.messages("leader", "ask"));
    assertEquals(3.0, measured.messages("participant", "vote"));
    assertEquals(1.0, measured.messages("leader", "committed"));
    assertEquals(0.0, measured.messages("leader", "vote"));
    NodeWork leader = instances(measured, "leader").getFirst();
    assertEquals(1 + 3, leader.received());
    assertEquals(3 + 1, leader.sent());
    // command, ask: client, id, payload; vote: a node more; committed: id, payload
    assertEquals(44 + 3 * 44 + 3 * 60 + 28, leader.bytes(), 1e-9);
    assertEquals(3, instances(measured, "participant").size());
    assertEquals(NodeWork.of(2, 2, 2 * 44 + 2 * 28), measured.router());
  }

  /**
   * Reads bypass the log only after some heartbeats, and then cost the acceptors almost nothing.
   */
  @Test
  void countsTheSteadyStateOfAProtocol() {
    for (String program : List.of("log", "kv")) {
      Traffic reads = traffic(program.equals("kv") ? "get" : "read", 16);

      Measurement measured = Meter.measure(Parsed.library(program), reads);

      assertEquals(0.0, measured.messages("proposer", "paxos::p2a"), program);
      assertEquals(1.0, measured.messages("proposer", "paxos::lookup"), program);
    }
  }

  @Test
  void partitionsDoNotMatter() {
    List<Part> parts = new ArrayList<>();
    for (Part part : voting.parts()) {
      parts.add(new Part(part.name(), part.component(), part.rules(), 7, new Distribution.Any()));
    }
    Placement spread = voting.with(new TreeMap<>(), parts);
    assertEquals(Meter.measure(voting, COMMANDS), Meter.measure(spread, COMMANDS));
  }

  @Test
  void anInstanceOfAnyGetsItsShareOfEachKind() {
    Placement store = Parsed.library("quorum-write");
    Measurement measured =
        Meter.measure(
            store,
            new Traffic(
                List.of(new Traffic.Kind("put", 1, 16), new Traffic.Kind("get", 3, 16)),
                WorkloadData.NONE.with("item", new FieldValues.Recurring(100, 0)),
                OptionalInt.empty()));
    assertEquals(0.25, measured.messages(Route.CLIENT, "put"));
    assertEquals(0.75, measured.messages(Route.CLIENT, "get"));
    List<NodeWork> coordinators = instances(measured, "coordinator");
    assertEquals(coordinators.get(0).received(), coordinators.get(1).received(), 0.05, "received");
    assertTrue(measured.messages("coordinator", "found") > 0, "items recur");
  }

  @Test
  void aRequestToAllComesInOnce() {
    Placement echo =
        Parsed.program(
            """
            program echo;
            request get(id: int) to all n -> got;
            reply got(id: int);
            component n[4] { got@c(id) :~ get(c, id). }
            """);
    Measurement measured = Meter.measure(echo, traffic("get", 0));
    assertEquals(1 + 4, measured.router().received());
    assertEquals(4 + 1, measured.router().sent());
  }

  @Test
  void callsOfFunctionsCountAsFacts() {
    Placement calling =
        Parsed.program(
            """
            program calling;
            function hash(x: int) -> (h: int) pure;
            function mix(x: (int, node)) -> (m: int) pure;
            request ask(id: int) -> told;
            reply told(id: int);
            channel same(h: int);
            channel other(m: int);
            component caller {
              same@r(h)     :~ ask(_, id), h = hash(id), receiver(r).
              other@r(m)    :~ ask(_, id), receiver(r), mix((id, r), m).
              told@c(id)    :~ ask(c, id).
            }
            component receiver[3] {
              table last(h: int) keep max(h);
              last(h)       :- same(h).
              last(m)       :- other(m).
            }
            """);
    NodeWork caller = instances(Meter.measure(calling, traffic("ask", 0)), "caller").getFirst();
    assertEquals(1 + 3, caller.rows().passing(), 1e-9, "one for all receivers, and one for each");
  }

  @Test
  void rowsAreCountedByTheirKind() {
    Placement keeping =
        Parsed.program(
            """
            program keeping;
            request put(id: int) -> done;
            reply done(id: int);
            component keeper {
              table held(c: client, id: int);
              timer late(c, id) 1s after held(c, id);
              done@c(id)        :~ late(c, id).
              asked(c, id)      :- put(c, id).
              held(c, id)       :- asked(c, id).
              twice(c, id, i)   :- held(c, id), i in 1..2.
              done@c(id)        :~ new held(c, id), twice(c, id, 1).
            }
            """);

    NodeWork keeper = instances(Meter.measure(keeping, traffic("put", 0)), "keeper").getFirst();

    assertEquals(new RowKindVector(2, 2, 1, 1), keeper.rows());
  }

  @Test
  void onlyWhoTakesRequestsOneByOneHasTicksOfItsOwn() {
    Measurement measured = Meter.measure(Parsed.library("kv"), traffic("put", 16));

    assertEquals(1, instances(measured, "replica").getFirst().ticks(), 0.15);
    assertEquals(0, instances(measured, "acceptor").getFirst().ticks());
  }

  @Test
  void whatWaitedForTheFirstLeaderIsNotCounted() {
    Measurement measured = Meter.measure(Parsed.library("kv"), traffic("put", 16));

    assertEquals(3, measured.messages("proposer", "paxos::p2a"), 0.05);
  }

  @Test
  void withoutRequestsNothingIsCounted() {
    Measurement measured = Meter.measure(voting, new Traffic(List.of()));
    assertEquals(NodeWork.NONE, measured.router());
    assertEquals(List.of(NodeWork.NONE), instances(measured, "leader"));
  }

  @Test
  void aProgramThatNeverStopsSendingIsBounded() {
    Placement endless =
        Parsed.program(
            """
            program endless;
            request get(id: int) -> got;
            reply got(id: int);
            channel ping(id: int);
            component a { got@c(id) :~ get(c, id). ping@p(id) :~ get(_, id), b(p). ping2@p(id) :~ pong(id), b(p). }
            component b { pong@p(id) :~ ping(id), a(p). pong@p(id) :~ ping2(id), a(p). }
            channel pong(id: int);
            channel ping2(id: int);
            """);
    Measurement measured = Meter.measure(endless, traffic("get", 0));
    assertEquals(1.0, measured.messages("a", "got"));
    assertTrue(measured.messages("b", "pong") > 100, "it goes on");
  }

  @Test
  void unknownRequestsAreRefused() {
    assertThrows(
        IllegalArgumentException.class, () -> Meter.measure(voting, traffic("nothing", 0)));
  }

  @Test
  void termsAddUp() {
    Loads loads = Loads.of(Meter.measure(voting, COMMANDS), MachineProfile.SHIPPED);
    NodeWork leader = loads.part("leader").busiest();
    double sum = 0;
    for (CostTerm term : CostTerm.all()) {
      boolean none = List.of("batches", "tables", "ticks").contains(term.unit());
      assertEquals(none, term.amount(leader) == 0, term.unit());
      sum += term.price(leader, MachineProfile.SHIPPED);
    }
    assertEquals(loads.part("leader").instanceMicros(), sum, 1e-9);
    assertEquals(
        loads.router().totalMicros()
            + loads.part("leader").totalMicros()
            + loads.part("participant").totalMicros(),
        loads.totalMicros(),
        1e-9);
  }

  @Test
  void aRequestThatSeveralAnswerIsAnsweredOnce() {
    Measurement measured = Meter.measure(Parsed.library("kv"), traffic("put", 16));
    List<NodeWork> proposers = instances(measured, "proposer");
    // The one that does not lead hands on what it gets.
    assertEquals(0.5, proposers.stream().mapToDouble(NodeWork::sent).min().orElse(0), 0.1);
    assertEquals(1 + 3, measured.router().received(), 0.2);
  }

  @Test
  void onlyWhatIsKeptIsLogged() {
    Placement kept = Parsed.library("benchmark/twopc");
    Measurement durable = Meter.measure(kept, traffic("begin", 16));
    assertTrue(instances(durable, "coordinator").getFirst().logged() > 1);
    assertEquals(0, instances(durable, "participant").getFirst().logged());
  }

  private static List<NodeWork> instances(Measurement measured, String part) {
    return measured.instances().getOrDefault(part, List.of());
  }

  private static Traffic traffic(String request, int payloadBytes) {
    return new Traffic(List.of(new Traffic.Kind(request, 1, payloadBytes)));
  }
}
