/**
 * The node process, which evaluates the rules of one partition of one part of a plan.
 *
 * <p>{@link NodeMain} reads the plan and opens the write-ahead log (WAL). {@link NodeProcess} owns
 * the network and the event loop. Start reading at {@code StepLoop}, which does the following in
 * each pass:
 *
 * <ol>
 *   <li>It takes the waiting requests, messages and timer events.
 *   <li>A {@code RuleExecutor} evaluates the rules on them in one step.
 *   <li>The {@code GateEnd} holds back messages that must wait for a gate, if the node has one.
 *   <li>{@link NodeWal} fsyncs the step's changes to durable state, if there are any.
 *   <li>The {@code MessageSender} sends the step's messages.
 * </ol>
 *
 * <p>Rules run on a single thread. See docs/concepts/architecture.md and
 * docs/internals/processes.md.
 */
@NullMarked
package dev.dedalus.node;

import org.jspecify.annotations.NullMarked;
