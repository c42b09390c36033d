/**
 * Converts programs from three published dialects of Dedalus (Molly, Hydroflow and the listings of
 * research papers) to this project's language (docs/write/converting.md).
 *
 * <p>Start at {@link Converter}. It builds a syntax tree of the package {@code syntax} and prints
 * the tree as canonical text, or reports each {@link Problem} that prevents the conversion.
 */
@NullMarked
package dev.dedalus.convert;

import org.jspecify.annotations.NullMarked;
