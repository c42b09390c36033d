package dev.dedalus.simulation.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The statement {@code recovers from peers}, and the relation that it can name. */
class PeerRecoveryTest {
  private static final String PROGRAM =
      """
      program p;
      request repair(id: int);
      request ask(id: int);
      reply flagged(id: int);
      reply repaired(id: int);
      component store ready whole {
        recovers from peers as recovering;
        table copied();
        copied() :- repair(_, _).
        whole() :- self(_), !recovering().
        whole() :- copied().
        flagged@c(id) :~ ask(c, id), recovering().
        repaired@c(id) :~ ask(c, id), copied().
      }
      """;

  private static final NodeValue NODE = new NodeValue("store", 0);
  private static final ClientValue CLIENT = new ClientValue(0, 1);

  private final SimulatedNetwork network =
      new SimulatedNetwork(
          Placement.asWritten(checked(PROGRAM).logged()), SimulationSettings.of(1));

  @Test
  void relationHoldsFromALossUntilTheStartAfterTheNodeWasReady() {
    request("repair");
    restart();
    assertEquals(List.of("repaired"), request("ask"));
    network.wipe(NODE);
    network.start(NODE);
    assertEquals(List.of("flagged"), request("ask"));
    restart();
    assertEquals(List.of("flagged"), request("ask"));
    request("repair");
    assertEquals(List.of("flagged", "repaired"), request("ask"));
    restart();
    assertEquals(List.of("repaired"), request("ask"));
  }

  @Test
  void declarationIsCheckedAndPrinted() {
    assertTrue(checked(PROGRAM).component("store").recoversFromPeers());
    assertTrue(
        Printer.print(checked(PROGRAM).source()).contains("recovers from peers as recovering;"));
    assertEquals(
        List.of(DiagnosticCode.MISPLACED_STATEMENT),
        codes("program p; recovers from peers; component c {}"));
    assertEquals(
        List.of(DiagnosticCode.DUPLICATE),
        codes("program p; component c { table t(); recovers from peers as t; }"));
  }

  @Test
  void wordsOfTheDeclarationRemainNames() {
    String program = "program p; component c { fact peers(1). recovers(from) :- peers(from). }";
    assertFalse(checked(program).component("c").recoversFromPeers());
  }

  private void restart() {
    network.crash(NODE);
    network.start(NODE);
  }

  private List<String> request(String name) {
    int before = network.replies().size();
    network.submit(CLIENT, name, List.of(Value.of(before)));
    assertTrue(network.run());
    return network.replies().stream().skip(before).map(reply -> reply.relation()).sorted().toList();
  }

  private static List<DiagnosticCode> codes(String text) {
    return check(text).diagnostics().stream().map(Diagnostic::code).toList();
  }

  private static CheckedProgram checked(String text) {
    return check(text).program().orElseThrow();
  }

  private static CheckResult check(String text) {
    return Checker.check(Parser.parse("p.ded", text).program().orElseThrow(), Map.of());
  }
}
