/**
 * A deterministic, seeded simulation of all nodes of a placement in one thread, with message
 * reordering, message loss and crashes.
 *
 * <p>Start at {@link SimulatedNetwork}, whose nodes run the reference evaluator. The cost model
 * ({@code cost}) and the tests of programs ({@code testing}) use the simulation. {@link
 * ShardedNetwork} runs one such simulation for each shard, and so defines {@code sharded by}.
 */
@NullMarked
package dev.dedalus.simulation.network;

import org.jspecify.annotations.NullMarked;
