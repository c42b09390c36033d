/**
 * The rewrites, which transform a placement without letting clients observe any new behavior
 * (docs/internals/rewrites.md).
 *
 * <p>Start at {@link RewriteCatalogue}, which lists every {@link Rewrite}; {@code
 * MonotoneDecoupling} is a typical example. Applying a {@link Step} yields a new placement with
 * {@link Evidence}, or a {@link Refusal}. The preconditions come from {@code analysis}, and {@code
 * planner.search} chooses the steps.
 */
@NullMarked
package dev.dedalus.rewrite;

import org.jspecify.annotations.NullMarked;
