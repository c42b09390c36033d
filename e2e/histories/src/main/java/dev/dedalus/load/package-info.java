/**
 * Sends requests to real processes. A {@link Load} runs a workload in concurrent clients, and a
 * {@link RetryingClient} gets each of its HTTP requests answered.
 */
@NullMarked
package dev.dedalus.load;

import org.jspecify.annotations.NullMarked;
