package dev.dedalus.rewrite;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.analysis.KeyAgreement;
import dev.dedalus.analysis.SealedChannels;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedSet;

/**
 * Divides the facts of a part behind an acknowledged gate by a key, and replicates the facts that
 * come through the gate to every partition.
 *
 * <pre>
 * before: replica, behind the gate of eras   after: replica 0 .. n - 1, each with every era, and
 *           era(x1) :- eras::era(x1).                 the items whose v belongs to it
 *           items(v, e) :- store(v), era(e).
 * </pre>
 *
 * A relation is <i>replicated</i> if it comes through the gate, or if {@code :-} and {@code :+}
 * rules derive it from replicated relations and the EDB alone.
 *
 * <p>Precondition (docs/internals/rewrites.md#partial-partitioning):
 *
 * <ul>
 *   <li>The precondition of co-hash partitioning holds, with replicated relations counted as EDB
 *       ({@link KeyAgreement}, {@link EdbRelations#ofPartitions}). Every partition applies each
 *       batch, so a message that can be derived without a partition's own arrival must contain the
 *       key (S1).
 *   <li>No rule sends a message, or derives a partitioned relation, from replicated relations
 *       alone. Every partition would fire such a rule.
 *   <li>A message whose rows come from several partitions is sent on one of the {@link
 *       SealedChannels}.
 *   <li>The part before the gate is a single node.
 * </ul>
 *
 * <p>Mechanism: each batch goes to every partition. A partition that has applied batch k
 * acknowledges it, holds the messages of that step, and is frozen: it takes only further batches.
 * When all partitions have acknowledged k, the node before the gate sends its own held messages and
 * releases k. Each partition then sends the messages that it held for k, and resumes once all
 * batches that it has applied are released. A partition sends its rows for a sealed channel to the
 * node before the gate, ahead of its acknowledgement, and that node sends the rows of all
 * partitions as one message. In the terms of the paper's proxy, the acknowledgements are the votes
 * and the release is the commit.
 *
 * <p>Proof: let the unsplit node apply batch k at the moment when the last partition applies it.
 * Let it take each of a partition's own steps when the partition takes it, one after another as in
 * co-hash partitioning.
 *
 * <ol>
 *   <li>A partition takes no step of its own between applying k and the release of k, and the
 *       release comes after the node has applied k. Each of its own steps is therefore on the same
 *       side of k as the node's corresponding step, and sees the same replicated rows.
 *   <li>For the same reason, a partition applies k to the same partitioned rows that the node has
 *       for the partition's keys at that point.
 *   <li>Together, the partitions' steps for k derive the same facts as the node's step. The key
 *       places each partitioned row and each message in exactly one partition.
 *   <li>No effect of k is visible before the node's step, because all its messages wait for the
 *       last acknowledgement.
 * </ol>
 */
final class PartialPartitioning implements Rewrite.Partitioning {
  @Override
  public String name() {
    return "partial-partitioning";
  }

  @Override
  public Step complete(Placement placement, Step step) {
    try {
      return StepKeys.complete(placement, WholePart.behind(placement, step), step);
    } catch (RefusedException refused) {
      return step;
    }
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Part part = WholePart.behind(placement, step);
      EdbRelations edb = EdbRelations.ofPartitions(placement, part);
      requireOwners(part, edb, step);
      SequencedMap<String, List<String>> claims = new LinkedHashMap<>();
      SortedSet<String> sealed = SealedChannels.of(placement, part);
      if (!sealed.isEmpty()) {
        claims.put("sealed", List.copyOf(sealed));
      }
      claims.put("replicated", replicated(placement, part, edb));
      claims.putAll(StepKeys.claims(placement, part, step));
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  /** Refuses a rule that every partition would fire, even if it sends on a sealed channel. */
  private static void requireOwners(Part part, EdbRelations edb, Step step)
      throws RefusedException {
    for (CheckedRule rule : part.rules()) {
      if (!edb.isEdbRule(rule) && edb.changing(rule).isEmpty()) {
        String message =
            rule.rule().kind() == Rule.Kind.SEND
                ? rule.id()
                    + " reads only replicated data,"
                    + " so every partition would send its messages: move this rule too"
                : rule.id()
                    + " derives partitioned rows from replicated data,"
                    + " so every partition would derive them";
        throw RefusedException.of(step, Violation.ofHead("pinned", rule, message));
      }
    }
  }

  private static List<String> replicated(Placement placement, Part part, EdbRelations edb) {
    EdbRelations constants = EdbRelations.of(placement, part);
    return part.rules().stream()
        .flatMap(rule -> rule.literals().stream())
        .map(BodyItem.Literal::relation)
        .filter(name -> edb.isConstant(name) && !constants.isConstant(name))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Part part = Admissible.of(() -> WholePart.behind(placement, step));
    Placement spread = Admissible.of(() -> StepKeys.spread(placement, part, step));
    SortedSet<String> sealed = SealedChannels.of(placement, part);
    List<Gate> gates =
        placement.gates().stream()
            .map(gate -> gate.to().equals(part.name()) ? gate.sealing(sealed) : gate)
            .toList();
    return spread.withGates(gates);
  }
}
