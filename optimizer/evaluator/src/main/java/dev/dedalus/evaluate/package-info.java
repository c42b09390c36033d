/**
 * The reference evaluator, which interprets rules and defines their meaning.
 *
 * <p>Start at {@link StepFunction}, which runs a physical node as a deterministic state machine.
 * {@link StepRules} gives the same rules and join orders to engines that compile them. The
 * sub-package {@code ir} holds the intermediate representation, and {@code sim} simulates a network
 * of nodes.
 */
@NullMarked
package dev.dedalus.evaluate;

import org.jspecify.annotations.NullMarked;
