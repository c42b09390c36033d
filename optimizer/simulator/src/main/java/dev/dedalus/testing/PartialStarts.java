package dev.dedalus.testing;

import dev.dedalus.placement.CarryingParts;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the processes of a split node that do not commit their first step before a crash. */
final class PartialStarts {
  /** For each node, the processes that commit separately. */
  private final List<List<Integer>> candidates;

  PartialStarts(Placement placement, List<NodeValue> nodes) {
    List<PhysicalNode> processes = placement.nodes();
    this.candidates =
        nodes.stream()
            .map(node ->
                IntStream.range(0, processes.size())
                    .filter(index -> processes.get(index).logical().equals(node))
                    .filter(index ->
                        CarryingParts.commitsSeparately(
                            placement, placement.part(processes.get(index).part())))
                    // A crash can precede the first batch of a gate without this fault.
                    .filter(index -> placement.gateAt(processes.get(index).part()).isEmpty())
                    .boxed()
                    .toList())
            .toList();
  }

  /** Whether an action names only processes of its node that commit separately. */
  boolean isValid(Action.PartialStart start) {
    return start.node() < candidates.size()
        && !start.uncommitted().isEmpty()
        && candidates.get(start.node()).containsAll(start.uncommitted());
  }

  /** May choose any subset. It draws no number for a node that is not split. */
  Optional<Action.PartialStart> sometimes(int node, SplittableRandom random) {
    List<Integer> own = candidates.get(node);
    return own.isEmpty() || random.nextBoolean()
        ? Optional.empty()
        : Optional.of(
                new Action.PartialStart(
                    node, own.stream().filter(_ -> random.nextBoolean()).toList()))
            .filter(this::isValid);
  }

  /** Returns the starts in which one process, all but one, or all do not commit. */
  List<Action.PartialStart> systematic(int node) {
    List<Integer> own = candidates.get(node);
    return own.stream()
        .flatMap(one ->
            Stream.of(List.of(one), own.stream().filter(other -> !other.equals(one)).toList(), own))
        .distinct()
        .map(uncommitted -> new Action.PartialStart(node, uncommitted))
        .filter(this::isValid)
        .toList();
  }
}
