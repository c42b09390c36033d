/**
 * Detects that a node has lost its durable state, and decides how the node continues
 * (docs/internals/recovery.md).
 *
 * <p>{@link NodeStorage} opens the WAL at the start. It finds an empty, truncated or corrupt
 * directory, waits for a decision where one is needed, and starts the node blank. {@link
 * StorageGuard} accompanies the running node. It compares the WAL with the positions that peers
 * remember, makes the parts of a logical node start blank together, and ends the recovery. Both
 * record their progress in the {@link StorageState}, so that a crash at any point loses no
 * knowledge of a loss.
 */
@NullMarked
package dev.dedalus.storage;

import org.jspecify.annotations.NullMarked;
