/** Analyses behind the warnings about sends and growing tables. They need not be exact. */
@NullMarked
package dev.dedalus.semantics.lint;

import org.jspecify.annotations.NullMarked;
