package dev.dedalus.engine.codegen;

import dev.dedalus.engine.operators.NodeStores;
import dev.dedalus.engine.operators.StageWorklist;
import dev.dedalus.engine.storage.LeafCodec;
import java.util.Optional;

/**
 * The objects of one node that its generated code works on.
 *
 * @param shared the classes of the process's other shards; empty if it has only one
 */
public record EngineState(
    NodeStores stores,
    LeafCodec codec,
    StageWorklist worklist,
    Optional<SharedRuleClasses> shared) {}
