package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepCounts;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.timer.KeyedTimers;
import dev.dedalus.value.Fact;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeReadinessTest {
  private static final String STORE =
      """
      program store;
      request put(id: int, k: int);
      request note(id: int, k: int);
      component store ready full {
        table items(k: int);
        table notes(k: int);
        items(k) :- put(_, _, k).
        full() :- items(_).
        notes(k) :- note(_, _, k).
      }
      """;

  private final RuleExecutor executor = new Told();
  private boolean holds;
  private long now;

  /** The store, and what it notes as a part of its own. */
  private static Placement placement() {
    return placement(STORE);
  }

  private static Placement placement(String text) {
    Placement written =
        Placement.asWritten(
            Checker.check(Parser.parse("store.ded", text).program().orElseThrow(), new TreeMap<>())
                .program()
                .orElseThrow());
    Part whole = written.parts().getFirst();
    Predicate<CheckedRule> notes = rule -> rule.rule().head().relation().equals("notes");
    return written.with(
        written.generated(),
        List.of(
            whole.withRules(whole.rules().stream().filter(notes.negate()).toList()),
            new Part(
                "notes",
                "store",
                whole.rules().stream().filter(notes).toList(),
                1,
                new Distribution.Single())));
  }

  private NodeReadiness readiness(int part) {
    PhysicalNode node = placement().nodes().get(part);
    return new NodeReadiness(placement(), node, () -> now);
  }

  private static String waits(NodeReadiness readiness) {
    return readiness.waitsFor().orElse("");
  }

  @Test
  void eachLifeIsReadyOnceTheRelationHasHeld() {
    NodeReadiness readiness = readiness(0);
    RuleExecutor first = readiness.startLife(List.of(executor)).getFirst();
    assertEquals("waits for the addresses of its peers", waits(readiness));
    readiness.reachable();
    assertEquals("waits for notes-0-0 to join its restart group", waits(readiness));
    first.step(List.of(), StepBatch.EMPTY, StepSize.MAX);
    assertEquals("waits for `full`", waits(readiness));
    holds = true;
    first.step(List.of(), StepBatch.EMPTY, StepSize.MAX);
    assertEquals("", waits(readiness));
    holds = false;
    first.step(List.of(), StepBatch.EMPTY, StepSize.MAX);
    assertEquals("", waits(readiness));

    RuleExecutor second = readiness.startLife(List.of(executor)).getFirst();
    assertEquals("waits for notes-0-0 to join its restart group", waits(readiness));
    second.step(List.of(), StepBatch.EMPTY, StepSize.MAX);
    assertEquals("waits for `full`", waits(readiness));
    readiness.stopping();
    assertEquals("is shutting down", waits(readiness));
  }

  @Test
  void aComponentThatRecoversFromPeersIsReadyOnlyWhileTheRelationHolds() {
    Placement recovering =
        placement(STORE.replace("table items", "recovers from peers; table items"));
    NodeReadiness readiness =
        new NodeReadiness(recovering, recovering.nodes().getFirst(), () -> now);
    RuleExecutor watched = readiness.startLife(List.of(executor)).getFirst();
    readiness.reachable();
    for (boolean full : List.of(true, false, true)) {
      holds = full;
      watched.step(List.of(), StepBatch.EMPTY, StepSize.MAX);
      assertEquals(full ? "" : "waits for `full`", waits(readiness));
    }
  }

  @Test
  void aProgramThatDoesNotSayWhenWaitsForNobody() {
    Placement silent = placement(STORE.replace("ready full ", ""));
    NodeReadiness readiness = new NodeReadiness(silent, silent.nodes().getFirst(), () -> now);
    readiness.startLife(List.of(executor));
    readiness.reachable();
    assertEquals("", waits(readiness));
  }

  @Test
  void otherPartsAreReadyWhenItIsKnownThatTheOneThatSaysItIsNot() {
    NodeReadiness readiness = readiness(1);
    readiness.reachable();
    readiness
        .startLife(List.of(executor))
        .getFirst()
        .step(List.of(), StepBatch.EMPTY, StepSize.MAX);
    assertEquals("waits briefly, because its logical node has just restarted", waits(readiness));
    now += NodeReadiness.SEEN_NANOS;
    assertEquals("", waits(readiness));
  }

  /** A default method would silently turn off what the executor does, such as a limit in bytes. */
  @Test
  void theWrapperOverridesEveryMethod() {
    Class<?> wrapper = readiness(0).startLife(List.of(executor)).getFirst().getClass();

    assertEquals(List.of(), Stream.of(wrapper.getMethods()).filter(Method::isDefault).toList());
  }

  private final class Told implements RuleExecutor {
    @Override
    public Stepped step(List<Fact> arrivals, StepBatch batch, int most) {
      return new Stepped(List.of(), 0, List.of(), new StepCounts(1, 0, new LinkedHashMap<>()));
    }

    @Override
    public RowTimers timers() {
      return new KeyedTimers(Map.of());
    }

    @Override
    public Map<String, Long> rowsCarried() {
      return Map.of();
    }

    @Override
    public boolean holds(String relation) {
      assertEquals("full", relation);
      return holds;
    }
  }
}
