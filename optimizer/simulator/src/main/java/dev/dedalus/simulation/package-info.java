/**
 * The driver of simulations: processes, timers and clocks in simulated time, and the clients.
 *
 * <p>Start at {@link Execution}. It makes no choice of its own. A scheduler decides which process
 * steps, when time passes, and when a {@link Call} is sent again. The {@link RoundScheduler} is
 * here, and the others are with the tests and comparisons that need them. A {@link
 * RequestGenerator} creates requests from the types of a program.
 */
@NullMarked
package dev.dedalus.simulation;

import org.jspecify.annotations.NullMarked;
