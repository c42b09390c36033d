package dev.dedalus.equivalence.protocols;

import dev.dedalus.evaluate.Message;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A part of a plan's run that ends when no message is in flight.
 *
 * @param inputs the requests and timer events
 * @param crashes the logical nodes that have restarted, once for each time
 * @param lossy the logical nodes whose incoming and outgoing messages may have been lost
 * @param replies the replies of this round and all earlier rounds
 * @param hints the events of the plan, which only guide the search for an equal run
 * @param rows the rows of each logical node at the end, which also only guide that search
 */
record Round(
    List<Input> inputs,
    List<NodeValue> crashes,
    Set<NodeValue> lossy,
    Set<Message> replies,
    List<Hint> hints,
    Map<NodeValue, Set<Fact>> rows) {
  /** A request or timer event, with the replies that clients had received before it. */
  record Input(NodeValue node, Fact fact, Set<Message> after, boolean isTimer) {}

  /** An event at one process of a logical node. */
  sealed interface Hint {}

  record Stepped(NodeValue node, List<Fact> arrivals) implements Hint {}

  record Removed(NodeValue node, Fact row) implements Hint {}

  /** A crash, which may come while a logged gate has not yet recovered from the previous one. */
  record Crashed(NodeValue node, boolean interruptsReplay) implements Hint {}

  @Override
  public String toString() {
    return "\nevents %s\n  lossy %s\n  replies %s"
        .formatted(hints, lossy, replies)
        .replaceAll("client:0*", "client:");
  }
}
