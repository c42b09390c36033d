package dev.dedalus.simulation.network;

import dev.dedalus.analysis.GateDataflow;
import dev.dedalus.evaluate.StepFunction;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The compiled step functions of one placement, shared by simulations in one thread. Compiling a
 * node's rules costs more than a short run, and runs differ only in their states.
 */
public final class StepFunctionCache {
  /** The number of functions that the cache retains. It evicts the least recently used one. */
  static final int FUNCTIONS_MAX = 256;

  private final Placement placement;
  private final SequencedMap<Key, StepFunction> functions = new LinkedHashMap<>();

  private final Map<Rules, StepFunction> compiled = new HashMap<>();

  private final Map<String, StepFunctionCache> replays = new HashMap<>();

  private record Key(PhysicalNode node, StepSettings settings) {}

  private record Rules(String part, FunctionRegistry functions) {}

  /** Creates an empty cache. */
  public StepFunctionCache(Placement placement) {
    this.placement = placement;
  }

  /** Returns the placement whose functions are cached. */
  public Placement placement() {
    return placement;
  }

  StepFunction get(PhysicalNode node, StepSettings settings) {
    Key key = new Key(node, settings);
    StepFunction cached = functions.get(key);
    StepFunction function = cached != null ? cached : create(node, settings);
    functions.putLast(key, function);
    if (functions.size() > FUNCTIONS_MAX) {
      functions.pollFirstEntry();
    }
    return function;
  }

  /** Returns the function with which a partition behind a logged gate replays batches. */
  StepFunction forReplay(PhysicalNode node, StepSettings settings) {
    Gate gate = placement.gateAt(node.part()).orElseThrow();
    return replays
        .computeIfAbsent(
            node.part(), _ -> new StepFunctionCache(GateDataflow.of(placement, gate).forReplay()))
        .get(node, settings);
  }

  /** All nodes and incarnations of a part share its compiled rules. */
  private StepFunction create(PhysicalNode node, StepSettings settings) {
    return compiled
        .computeIfAbsent(
            new Rules(node.part(), settings.functions()),
            _ -> StepFunction.of(placement, node, settings))
        .forNode(placement, node, settings);
  }
}
