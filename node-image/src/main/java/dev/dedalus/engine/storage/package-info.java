/**
 * The in-memory representation of rows: hash tables, secondary indexes and interned byte strings.
 *
 * <p>A row is flattened into 64-bit numbers called leaves, and a table keeps the leaves of all its
 * rows in pages, whose elements are called cells. A string, a byte array or a set is a handle into
 * the {@link dev.dedalus.engine.storage.BlobPool}. These classes reuse their buffers, so that a
 * node in steady state does not allocate, and none of them is thread-safe.
 *
 * <p>This package knows nothing about rules and depends on no other package of the engine.
 */
@NullMarked
package dev.dedalus.engine.storage;

import org.jspecify.annotations.NullMarked;
