/**
 * The fault driver for tests of replicated programs. It runs on the simulator that {@code dedalus
 * test} uses ({@code simulation.network}), knows no protocol, and repeats a run exactly from its
 * seed.
 *
 * <p>Start at {@link FaultyCluster}: the nodes, simulated time, and the faults that a test chooses.
 * {@link RandomFaults} is a random fault schedule. There are three kinds of clients:
 *
 * <ul>
 *   <li>A {@link RetryingClient} sends one request, and waits for its reply.
 *   <li>{@link ScriptedWorkload} has many chosen requests in flight, and records their replies.
 *   <li>{@link RandomWorkload} sends random requests, and records a history for the linearizability
 *       check of a {@link dev.dedalus.history.Service}.
 * </ul>
 *
 * <p>{@link HistoryRun} combines the cluster, random faults and a random workload in one call.
 */
@NullMarked
package dev.dedalus.faults;

import org.jspecify.annotations.NullMarked;
