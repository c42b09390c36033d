/**
 * The protocol of a keyed gate, without I/O or threads (docs/internals/gates.md). Nodes and the
 * simulator both run it.
 *
 * <pre>
 * upstream                              partition
 *    RESENT .. RESENT, OUTBOX_END  -->               only at a logged gate, after each start
 *                                  &lt;--  RECOVERED    after the replay is durable
 *    BATCH, BATCH                  -->
 *                                  &lt;--  BARRIER      its own arrivals wait
 *    BATCH, MARKER                 -->               it may take those arrivals
 *                                  &lt;--  TAKEN        once for each pass
 * </pre>
 *
 * A joint gate pushes steps in the same way, and runs the others together
 * (docs/internals/joint-steps.md):
 *
 * <pre>
 * coordinator                           partition
 *                                  &lt;--  WANT         if one of its arrivals escapes
 *    CLOCK, JOIN                   --&gt;               it freezes
 *    ROUND                         --&gt;               with links up, for each level of each tick
 *                                  &lt;--  ANSWER
 *    SHARE                         --&gt;               it ends the step
 *                                  &lt;--  VOTE         after its changes are prepared
 *    COMMIT                        --&gt;               after the coordinator's write
 *                                  &lt;--  TAKEN        after its own
 * </pre>
 *
 * The host of each end must deliver messages in order, and send them only after the changes that
 * the end has passed to its {@link dev.dedalus.gate.Journal} are durable, together with those of
 * the steps so far. Both ends are created again for each incarnation of their restart group.
 */
@NullMarked
package dev.dedalus.gate;

import org.jspecify.annotations.NullMarked;
