/**
 * What the tools know about a program's replicated logs (docs/operate/replicas.md).
 *
 * <p>{@link ReplicatedLog} resolves the {@code log} declarations. {@link RuleChange} says which
 * replicas must agree before another program takes over their data, and {@link CollectableRows}
 * which rows may differ between replicas that agree.
 */
@NullMarked
package dev.dedalus.replication;

import org.jspecify.annotations.NullMarked;
