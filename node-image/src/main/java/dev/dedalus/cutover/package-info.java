/**
 * The side of nodes and routers in the cutover of a live migration. {@link ControlServer} serves
 * the control port, on which a node is fenced ({@link Fence}) and a router holds and forwards its
 * requests ({@link RouterCommands}). See docs/internals/migration.md.
 */
@NullMarked
package dev.dedalus.cutover;

import org.jspecify.annotations.NullMarked;
