/**
 * The static analyses that decide the preconditions of rewrites. They are recomputed after every
 * rewrite.
 *
 * <p>Good starting points are {@link Independence} and {@link Monotonicity} for decoupling, and
 * {@link KeyAgreement} and {@link KeyInference} for partitioning. A {@link Violation} says which
 * condition fails and where. The package {@code rewrite} uses these analyses; {@code certificate}
 * deliberately does not.
 */
@NullMarked
package dev.dedalus.analysis;

import org.jspecify.annotations.NullMarked;
