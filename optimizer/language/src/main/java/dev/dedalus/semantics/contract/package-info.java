/**
 * What the engine, the planner and the routers know about a replicated service. Start at {@link
 * ServiceContract}. {@link ToServer} and {@link ToRouter} define the messages between routers and
 * servers.
 */
@NullMarked
package dev.dedalus.semantics.contract;

import org.jspecify.annotations.NullMarked;
