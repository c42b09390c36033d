/** Analyses behind the warnings about sends, growing tables and clients. They need not be exact. */
@NullMarked
package dev.dedalus.semantics.lint;

import org.jspecify.annotations.NullMarked;
