package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.NodeState;
import dev.dedalus.evaluate.SendGuard;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepLimits;
import dev.dedalus.evaluate.StepResult;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The only node of a program on both engines, which must send the same replies. */
final class TwinNode {
  private final Placement placement;
  private final PhysicalNode node;
  private final StepSettings settings;
  private final DurableStateReplay log;
  private StepFunction function;
  private CompiledNode compiled;
  private NodeState state;

  TwinNode(String program, StepLimits limits) {
    this(program, StepSettings.STANDARD.withLimits(limits));
  }

  TwinNode(String program, StepSettings settings) {
    this(placement(program), settings);
  }

  TwinNode(Placement placement, StepSettings settings) {
    this.placement = placement;
    this.node = placement.nodes().getFirst();
    this.settings = settings;
    this.function = StepFunction.of(placement, node, settings);
    this.log = new DurableStateReplay(placement, node);
    this.compiled = CompiledNode.of(placement, node, settings);
    this.state = function.start();
    log.start(compiled);
    step(List.of());
  }

  static Placement placement(String program) {
    var parsed = Parser.parse("twin.ded", program);
    var checked =
        Checker.check(
            parsed.program().orElseThrow(() -> new AssertionError(parsed)),
            Map.of(),
            new LibraryFiles());
    return Placement.asWritten(checked.program().orElseThrow(() -> new AssertionError(checked)));
  }

  /** Returns the placement of a plan that version 0.6.0 wrote with {@code dedalus plan --base}. */
  static Placement stored(String name) {
    try {
      return PlanFile.read(Path.of("src/test/resources/dev/dedalus/engine/stored", name + ".json"))
          .placement();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a request whose columns are values, integers, booleans and strings. */
  static Fact request(String name, Object... columns) {
    List<Value> values = new ArrayList<>(List.of(new Value.ClientValue(1, 1)));
    for (Object column : columns) {
      values.add(
          switch (column) {
            case Number number -> Value.of(number.longValue());
            case Value value -> value;
            case Boolean flag -> Value.of(flag);
            default -> Value.of((String) column);
          });
    }
    return new Fact(name, Row.of(values));
  }

  /** Runs a step with one request, and returns the replies. */
  List<String> ask(String name, Object... columns) {
    return step(List.of(request(name, columns)));
  }

  /** Runs a step, and returns the sorted replies. */
  List<String> step(List<Fact> arrivals) {
    return text(sends(arrivals));
  }

  /** Runs a step, and returns its messages. */
  List<Message> sends(List<Fact> arrivals) {
    StepResult expected = function.step(state, arrivals);
    state = expected.state();
    List<String> replies = text(expected.sends());
    assertEquals(replies, text(compiled.step(arrivals, StepBatch.EMPTY).sends()));
    return expected.sends();
  }

  /** Runs a step that must fail in both engines with the same message. */
  StepException failure(List<Fact> arrivals) {
    StepException expected =
        assertThrows(StepException.class, () -> function.step(state, arrivals));
    StepException found =
        assertThrows(StepException.class, () -> compiled.step(arrivals, StepBatch.EMPTY));
    assertEquals(expected.getMessage(), found.getMessage());
    return found;
  }

  /** Starts both engines again from the logged rows. */
  void restart() {
    state = function.start(log.facts(), log::has);
    compiled = CompiledNode.of(placement, node, settings);
    log.start(compiled);
    step(List.of());
  }

  /** Gives both engines a guard, which each of them asks. */
  void guardSends(SendGuard guard) {
    function = function.withSendGuard(guard);
    compiled.budget().guardSends(guard);
  }

  CheckedProgram program() {
    return placement.program();
  }

  CompiledNode compiled() {
    return compiled;
  }

  private static List<String> text(List<Message> messages) {
    return messages.stream().map(message -> message.relation() + message.row()).sorted().toList();
  }
}
