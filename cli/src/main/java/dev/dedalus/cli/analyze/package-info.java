/** Compares a running protocol with its plan, for {@code explain --analyze}. */
@NullMarked
package dev.dedalus.cli.analyze;

import org.jspecify.annotations.NullMarked;
