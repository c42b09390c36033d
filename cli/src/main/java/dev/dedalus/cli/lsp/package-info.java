/**
 * The language server of {@code dedalus lsp}. Columns count UTF-16 units, as those of diagnostics
 * do.
 */
@NullMarked
package dev.dedalus.cli.lsp;

import org.jspecify.annotations.NullMarked;
