/**
 * Runs the tests that are written in a Dedalus program.
 *
 * <p>Start at {@link TestRunner}, which runs a test once for each seed and returns a {@link
 * TestResult}. Every run is a {@link TestRun}: an {@code Execution} with the test's script and
 * checks. A {@link ScriptScheduler} drives a test that checks only its final state.
 *
 * <p>{@link Explorer} and {@link ExhaustiveSearch} add faults of their own. Both drive a run with
 * {@link Action}s, whose list is the {@link Schedule} that the {@link Shrinker} reduces and {@code
 * --replay} repeats. A {@link FairScheduler} ends each of their runs.
 *
 * <p>The tests of a replicated service run on its one-node meaning, in a {@link OneNodeRunner}. The
 * searches run its expansion, which a {@link ServiceMonitor} compares with that meaning. A {@link
 * SimulatedRouter} puts a real router in front of it.
 */
@NullMarked
package dev.dedalus.testing;

import org.jspecify.annotations.NullMarked;
