/**
 * The changes that the planner considers for a part. Each {@link RewriteFamily} proposes its own
 * candidates, and {@link Phase#ALL} gives their order. The search ({@code plan.search}) estimates,
 * simulates and compares them without knowing their rewrites.
 */
@NullMarked
package dev.dedalus.plan.candidates;

import org.jspecify.annotations.NullMarked;
