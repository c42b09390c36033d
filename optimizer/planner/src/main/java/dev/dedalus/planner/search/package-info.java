/**
 * The search for a plan that meets the goals.
 *
 * <p>Start at {@link Planner}, which always returns the same plan for the same arguments. The
 * search greedily changes the busiest part ({@code planner.candidates}), and compares the resulting
 * placements with the cost model ({@code cost}).
 */
@NullMarked
package dev.dedalus.planner.search;

import org.jspecify.annotations.NullMarked;
