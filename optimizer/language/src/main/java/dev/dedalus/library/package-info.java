/**
 * The programs that ship with the product. {@link ProgramLibrary} finds them by the name that a
 * manifest gives in {@code program.library}.
 */
@NullMarked
package dev.dedalus.library;

import org.jspecify.annotations.NullMarked;
