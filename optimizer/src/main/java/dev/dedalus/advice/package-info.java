/**
 * Suggests small edits that would let a program scale to more nodes.
 *
 * <p>Start at {@link Adviser}. It runs the planner ({@code plan.search}) and the program's own
 * tests on each candidate edit before it offers the edit as {@link Advice}. Unlike a rewrite, an
 * edit can change the program's behavior, so the user must apply it.
 */
@NullMarked
package dev.dedalus.advice;

import org.jspecify.annotations.NullMarked;
