package dev.dedalus.equivalence.protocols;

import dev.dedalus.equivalence.Bag;
import dev.dedalus.equivalence.protocols.UnsplitNode.State;
import dev.dedalus.equivalence.protocols.UnsplitNode.Transition;
import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The runs of the unsplit program that agree with a run of a plan, as a graph of moments.
 *
 * <ul>
 *   <li>Each round has the plan's inputs, and at most its crashes. A request arrives only after the
 *       replies that preceded it.
 *   <li>By the end of a round, the program has sent every reply that the plan has sent. In a round
 *       without faults, it sends no other.
 *   <li>Every message arrives within its round, unless its sender or receiver had a fault. A crash
 *       always loses the messages that a node has sent to itself.
 * </ul>
 */
final class UnsplitRuns {
  /** The limit on repeated messages in a round. */
  private static final int REPEATS_MAX = 2;

  private final List<NodeValue> nodes;
  private final Set<String> repeating;
  private final List<Round> rounds;

  /** An arrival in flight, which waits for the replies in {@code after}. */
  record Pending(
      NodeValue node, Fact fact, Set<Message> after, boolean fromSelf, boolean optional) {}

  /**
   * A state of the whole program.
   *
   * @param replies those of the plan's replies that the program has sent
   * @param crashes those that this round still allows
   */
  record Moment(
      int round,
      List<State> states,
      Bag<Pending> pending,
      Set<Message> replies,
      Bag<NodeValue> crashes,
      int repeats) {
    private Moment with(Bag<Pending> others) {
      return new Moment(round, states, others, replies, crashes, repeats);
    }
  }

  UnsplitRuns(Placement unsplit, List<Round> rounds) {
    this.nodes = unsplit.nodes().stream().map(PhysicalNode::logical).toList();
    this.repeating = unsplit.program().repeating();
    this.rounds = rounds;
  }

  /** Returns the moment after the first step of each node. */
  Optional<Moment> start(List<Transition> firstSteps) {
    Optional<Moment> moment =
        Optional.of(begin(0, firstSteps.stream().map(Transition::to).toList(), Set.of()));
    for (NodeValue node : nodes) {
      moment = moment.flatMap(from -> apply(from, node, firstSteps.get(nodes.indexOf(node))));
    }
    return moment;
  }

  private Moment begin(int number, List<State> states, Set<Message> replies) {
    if (number == rounds.size()) {
      return new Moment(number, states, Bag.empty(), replies, Bag.empty(), 0);
    }
    Round round = rounds.get(number);
    List<Pending> inputs =
        round.inputs().stream()
            .map(input ->
                new Pending(
                    input.node(),
                    input.fact(),
                    input.after(),
                    false,
                    round.lossy().contains(input.node())))
            .toList();
    return new Moment(
        number,
        states,
        Bag.<Pending>empty().with(inputs),
        replies,
        Bag.<NodeValue>empty().with(round.crashes()),
        0);
  }

  /** Returns the start of the next round, if this round can end. */
  Optional<Moment> endRound(Moment from) {
    boolean mayEnd =
        from.replies().containsAll(rounds.get(from.round()).replies())
            && pending(from)
                .allMatch(one -> one.optional() || !state(from, one.node()).accepts(one.fact()));
    return mayEnd
        ? Optional.of(begin(from.round() + 1, from.states(), from.replies()))
        : Optional.empty();
  }

  /** Whether the nodes have the rows that the plan has at the end of the round. */
  boolean hasRowsOfPlan(Moment moment) {
    return rounds.get(moment.round()).rows().entrySet().stream()
        .allMatch(rows -> state(moment, rows.getKey()).resembles(rows.getValue()));
  }

  /** Imitates an event of the plan, if that is possible. */
  Optional<Moment> follow(Moment from, Round.Hint hint) {
    return switch (hint) {
      case Round.Stepped(NodeValue node, List<Fact> arrivals) -> {
        List<Fact> wanted = new ArrayList<>(arrivals);
        List<Pending> found = new ArrayList<>();
        for (Pending one : deliverable(from, node)) {
          if (wanted.remove(one.fact())) {
            found.add(one);
          }
        }
        yield found.isEmpty() ? Optional.empty() : deliver(from, node, found);
      }
      case Round.Removed(NodeValue node, Fact row) ->
          state(from, node).forgettable().contains(row)
              ? apply(from, node, state(from, node).forget(row))
              : Optional.empty();
      case Round.Crashed(NodeValue node, _) -> crash(from, node);
    };
  }

  /** Returns all moments of the same round that one event leads to. */
  Stream<Moment> successors(Moment from) {
    return nodes.stream()
        .flatMap(node -> {
          State state = state(from, node);
          List<Pending> waiting = deliverable(from, node);
          return Stream.of(
                  LongStream.range(1, 1L << Math.min(waiting.size(), Long.SIZE - 2))
                      .mapToObj(bits -> deliver(from, node, subset(waiting, bits))),
                  state.forgettable().stream().map(row -> apply(from, node, state.forget(row))),
                  state.repeats().stream().map(message -> repeat(from, node, message)),
                  Stream.of(crash(from, node)))
              .flatMap(moves -> moves)
              .flatMap(Optional::stream);
        });
  }

  private static List<Pending> subset(List<Pending> all, long bits) {
    return BitSet.valueOf(new long[] {bits}).stream().mapToObj(all::get).toList();
  }

  private State state(Moment moment, NodeValue node) {
    return moment.states().get(nodes.indexOf(node));
  }

  private static Stream<Pending> pending(Moment moment) {
    return moment.pending().counts().entrySet().stream()
        .flatMap(one -> Collections.nCopies(one.getValue(), one.getKey()).stream());
  }

  private List<Pending> deliverable(Moment from, NodeValue node) {
    return pending(from)
        .filter(one ->
            one.node().equals(node)
                && from.replies().containsAll(one.after())
                && state(from, node).accepts(one.fact()))
        .toList();
  }

  private Optional<Moment> deliver(Moment from, NodeValue node, List<Pending> taken) {
    List<Pending> again =
        taken.stream()
            .filter(one -> repeating.contains(one.fact().relation()))
            .map(one -> new Pending(node, one.fact(), Set.of(), false, true))
            .toList();
    Moment rest = from.with(without(from, taken).with(again));
    return apply(rest, node, state(from, node).receive(taken.stream().map(Pending::fact).toList()));
  }

  private static Bag<Pending> without(Moment from, List<Pending> gone) {
    return from.pending().without(Bag.<Pending>empty().with(gone).counts());
  }

  private Optional<Moment> crash(Moment from, NodeValue node) {
    if (!from.crashes().counts().containsKey(node)) {
      return Optional.empty();
    }
    List<Pending> lost =
        pending(from).filter(one -> one.fromSelf() && one.node().equals(node)).toList();
    Moment rest =
        new Moment(
            from.round(),
            from.states(),
            without(from, lost),
            from.replies(),
            from.crashes().without(Map.of(node, 1)),
            from.repeats());
    return apply(rest, node, state(from, node).crash());
  }

  private Optional<Moment> repeat(Moment from, NodeValue node, Message message) {
    if (from.repeats() == REPEATS_MAX || !(message.location() instanceof NodeValue)) {
      return Optional.empty();
    }
    Moment counted =
        new Moment(
            from.round(),
            from.states(),
            from.pending(),
            from.replies(),
            from.crashes(),
            from.repeats() + 1);
    return apply(counted, node, new Transition(state(from, node), List.of(message)));
  }

  /** Returns empty if the transition sends a reply that the plan should also have sent. */
  private Optional<Moment> apply(Moment from, NodeValue node, Transition transition) {
    Round round = rounds.get(from.round());
    List<Pending> sent = new ArrayList<>();
    Set<Message> replies = new HashSet<>(from.replies());
    for (Message message : transition.sends()) {
      if (message.location() instanceof NodeValue target) {
        boolean optional = round.lossy().contains(node) || round.lossy().contains(target);
        sent.add(
            new Pending(
                target,
                new Fact(message.relation(), message.row()),
                Set.of(),
                target.equals(node),
                optional));
      } else if (round.lossy().isEmpty() && !round.replies().contains(message)) {
        return Optional.empty();
      } else if (rounds.getLast().replies().contains(message)) {
        replies.add(message);
      }
    }
    List<State> states = new ArrayList<>(from.states());
    states.set(nodes.indexOf(node), transition.to());
    return Optional.of(
        new Moment(
            from.round(),
            states,
            from.pending().with(sent),
            replies,
            from.crashes(),
            from.repeats()));
  }
}
