/**
 * Searches for edits that would let a program scale to more nodes.
 *
 * <p>Start at {@link Adviser}. It plans sequences of edits, compares the best with the original
 * program, and runs the program's tests on them. Unlike a rewrite, an edit can change the program's
 * behavior, so the user must apply it.
 */
@NullMarked
package dev.dedalus.advice;

import org.jspecify.annotations.NullMarked;
