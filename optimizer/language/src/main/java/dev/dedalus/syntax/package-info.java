/**
 * The syntax tree of the language, with its parser, printer and diagnostics.
 *
 * <p>Start at {@link Parser}, which turns text into a {@link ParsedProgram} with source positions.
 * {@link Printer} turns a tree back into canonical text. Names and types are resolved later, in
 * {@code semantics.check}.
 */
@NullMarked
package dev.dedalus.syntax;

import org.jspecify.annotations.NullMarked;
