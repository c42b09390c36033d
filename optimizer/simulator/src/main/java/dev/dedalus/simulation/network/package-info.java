/**
 * A deterministic, seeded simulation of all nodes of a placement in one thread, with message
 * reordering, message loss and crashes.
 *
 * <p>Start at {@link SimulatedNetwork}, whose nodes run the reference evaluator. The cost model
 * ({@code cost}) lets it run by itself, and an {@code Execution} chooses each event through {@link
 * ManualScheduling}. {@link ShardedNetwork} runs one such simulation for each shard, and so defines
 * {@code sharded by}.
 */
@NullMarked
package dev.dedalus.simulation.network;

import org.jspecify.annotations.NullMarked;
