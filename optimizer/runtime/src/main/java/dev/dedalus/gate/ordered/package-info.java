/**
 * The protocol of ordered and acknowledged gates, without I/O or threads (docs/internals/gates.md).
 * Nodes and the simulator both run it. An ordered gate has only the first line:
 *
 * <pre>
 * OrderedUpstream                  OrderedDownstream
 *    rows of a batch, 'batch  --&gt;                      it runs the batch's step
 *                             &lt;--  'sealed, 'taken     one of several partitions freezes
 *    'released                --&gt;                      after all of several have acknowledged
 * </pre>
 *
 * Start at {@link dev.dedalus.gate.ordered.OrderedEnd}. Each end is used by one thread, and is
 * created again for each incarnation of its restart group. It throws an {@link
 * IllegalStateException} if a gate message is missing, duplicated or reordered.
 */
@NullMarked
package dev.dedalus.gate.ordered;

import org.jspecify.annotations.NullMarked;
