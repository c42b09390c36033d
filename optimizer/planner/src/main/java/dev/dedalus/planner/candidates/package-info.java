/**
 * The changes that the planner considers for a part. Each {@link RewriteFamily} proposes its own
 * candidates, and {@link Phase#ALL} gives their order. The search ({@code planner.search})
 * estimates, simulates and compares them without knowing their rewrites.
 */
@NullMarked
package dev.dedalus.planner.candidates;

import org.jspecify.annotations.NullMarked;
