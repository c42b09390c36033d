/** Writes changes of a program's tree into its author's text. Start at {@link EditableProgram}. */
@NullMarked
package dev.dedalus.advice.source;

import org.jspecify.annotations.NullMarked;
