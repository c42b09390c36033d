/**
 * The logic by which a router serves the waiters, messages and timers of a service, and merges
 * reads from all shards. It is deterministic and does no I/O, so that the simulator runs the code
 * that routers run. Each object is for one thread, and takes its time from a monotonic clock.
 */
@NullMarked
package dev.dedalus.courier;

import org.jspecify.annotations.NullMarked;
