/**
 * Runs the tests that are written in a Dedalus program.
 *
 * <p>Start at {@link TestRunner}. It executes a test's script in a simulated network ({@code
 * simulation.network}) once per seed, to explore different schedules, and returns a {@link
 * TestResult}.
 *
 * <p>{@link Explorer} and {@link ExhaustiveSearch} add faults of their own. Both drive an {@link
 * Execution} with {@link Action}s, whose list is the {@link Schedule} that the {@link Shrinker}
 * reduces and {@code --replay} repeats. A {@link FairScheduler} ends every run.
 *
 * <p>The tests of a replicated service run on its one-node meaning, in a {@link OneNodeRunner}. The
 * searches run its expansion, which a {@link ServiceMonitor} compares with that meaning.
 */
@NullMarked
package dev.dedalus.testing;

import org.jspecify.annotations.NullMarked;
