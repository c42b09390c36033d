package dev.dedalus.simulation;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.syntax.Declaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The step functions and timers of a placement. Executions share it, so it belongs to one thread.
 */
public final class CompiledPlacement {
  private final StepFunctionCache functions;
  private final Map<String, Map<String, Declaration.Timer>> timers = new HashMap<>();
  private final Map<String, List<String>> periodicTimers = new HashMap<>();

  /** Prepares a placement. Its rules are compiled when an execution first needs them. */
  public CompiledPlacement(Placement placement) {
    this.functions = new StepFunctionCache(placement);
    for (Declaration.Component component :
        program().source().declarations(Declaration.Component.class)) {
      for (Declaration.Timer timer : component.statements(Declaration.Timer.class)) {
        timers.computeIfAbsent(component.name(), _ -> new HashMap<>()).put(timer.name(), timer);
      }
    }
  }

  public Placement placement() {
    return functions.placement();
  }

  public CheckedProgram program() {
    return placement().program();
  }

  /** Returns the timers of all components. */
  public Stream<Declaration.Timer> timers() {
    return timers.values().stream().flatMap(each -> each.values().stream());
  }

  Map<String, Declaration.Timer> timers(PhysicalNode process) {
    return timers.getOrDefault(process.component(), Map.of());
  }

  StepFunctionCache functions() {
    return functions;
  }

  List<String> periodicTimers(PhysicalNode process) {
    return periodicTimers.computeIfAbsent(
        process.part(), part -> placement().unkeyedTimers(placement().part(part)));
  }
}
