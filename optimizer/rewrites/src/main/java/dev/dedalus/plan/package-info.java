/**
 * Plans as immutable, hashed data, with their goals, workloads and JSON format.
 *
 * <p>Start at {@link Plan}. {@link PlanJson} defines the format, and {@link PlanReader} rebuilds a
 * plan by replaying its steps and checking its certificate. {@code planner.search} finds plans, and
 * {@code planner.explain} describes them.
 */
@NullMarked
package dev.dedalus.plan;

import org.jspecify.annotations.NullMarked;
