/** The sources and the output of {@code dedalus query}. */
@NullMarked
package dev.dedalus.cli.query;

import org.jspecify.annotations.NullMarked;
