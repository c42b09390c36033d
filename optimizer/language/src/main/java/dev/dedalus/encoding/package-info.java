/**
 * Encodings of the values in {@code dev.dedalus.value}. {@link CanonicalBytes} defines the bytes
 * that keys and hashes are computed from, which must be the same on every host. {@link JsonValues}
 * defines the JSON form, and {@link Json} has the shared mappers.
 */
@NullMarked
package dev.dedalus.encoding;

import org.jspecify.annotations.NullMarked;
