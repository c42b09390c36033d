/**
 * {@code dedalus dev}: a router and a program's nodes on one thread, in the reference evaluator and
 * without WALs. A service runs as its real expansion with a single server, so its replies, retries,
 * messages and conversions are those of a deployment.
 */
@NullMarked
package dev.dedalus.cli.dev;

import org.jspecify.annotations.NullMarked;
