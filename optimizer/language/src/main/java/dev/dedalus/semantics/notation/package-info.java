/**
 * Replaces named columns, implicit ids, records, lists, {@code update} and {@code else} by
 * positional rules, before any other pass sees them. Start with {@link
 * dev.dedalus.semantics.notation.Notation}.
 */
@NullMarked
package dev.dedalus.semantics.notation;

import org.jspecify.annotations.NullMarked;
