/**
 * The cost model, which estimates the CPU time that a request costs each part.
 *
 * <p>Start at {@link Meter}, which counts the work of each node in a simulation ({@code
 * simulation.network}). {@link Loads} weights the counts with the cost coefficients of a {@link
 * MachineProfile}. The planner in {@code planner.search} compares placements by these loads.
 */
@NullMarked
package dev.dedalus.cost;

import org.jspecify.annotations.NullMarked;
