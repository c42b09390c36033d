/**
 * Judges an edit of a program by comparing it with the original, which is the specification.
 *
 * <p>Start at {@link EditComparison}. The method and its limits are in decision 91.
 */
@NullMarked
package dev.dedalus.advice.compare;

import org.jspecify.annotations.NullMarked;
