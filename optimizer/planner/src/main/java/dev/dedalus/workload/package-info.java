/**
 * Generates the requests of a workload, for the planner's simulation and for {@code dedalus bench}.
 *
 * <p>Start at {@link RequestSource}. {@link TestedData} completes a workload's data from the
 * program's tests.
 */
@NullMarked
package dev.dedalus.workload;

import org.jspecify.annotations.NullMarked;
