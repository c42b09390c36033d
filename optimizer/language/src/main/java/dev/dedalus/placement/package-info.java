/**
 * The assignment of a program's rules to parts, and the routing of facts to physical nodes.
 *
 * <p>Start at {@link Placement}, which consists of {@link Part}s and {@link Gate}s. {@link Routing}
 * selects the physical node for a fact. The package {@code rewrite} transforms placements, and a
 * plan records the final placement.
 */
@NullMarked
package dev.dedalus.placement;

import org.jspecify.annotations.NullMarked;
