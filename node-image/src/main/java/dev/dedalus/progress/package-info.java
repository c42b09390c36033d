/** Finds out that a node makes no progress, and passes repairs on to its rules. */
@NullMarked
package dev.dedalus.progress;

import org.jspecify.annotations.NullMarked;
