/**
 * Keeps replicas equal, and checks that they are (docs/operate/replicas.md).
 *
 * <p>{@link ReplicaAlignment} brings stored replicas to one log position before their rules change.
 * {@link ReplicaComparison} compares running replicas.
 */
@NullMarked
package dev.dedalus.replicas;

import org.jspecify.annotations.NullMarked;
