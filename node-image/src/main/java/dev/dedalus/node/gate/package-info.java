/**
 * The ends of a gate in a node: the stage between its steps and its messages
 * (docs/internals/gates.md). Start at {@link dev.dedalus.node.gate.GateEnd}.
 */
@NullMarked
package dev.dedalus.node.gate;

import org.jspecify.annotations.NullMarked;
