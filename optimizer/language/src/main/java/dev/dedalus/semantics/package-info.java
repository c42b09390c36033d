/**
 * The checked program: resolved, typed and stratified components, relations and rules, with the
 * basic analyses of them.
 *
 * <p>Start at {@link CheckedProgram}, which is the input of the evaluator and the planner. The
 * checker that produces it is in the sub-package {@code check}.
 */
@NullMarked
package dev.dedalus.semantics;

import org.jspecify.annotations.NullMarked;
