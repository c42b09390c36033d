/**
 * The connections between the routers of two plans during a live migration.
 *
 * <p>An old router keeps a {@link SuccessorConnection} to each of its {@link Successors}, which
 * serve it with a {@link PredecessorConnection}. All of this code runs on the router's event loop.
 */
@NullMarked
package dev.dedalus.router.succession;

import org.jspecify.annotations.NullMarked;
