package dev.dedalus.rewrite;

import dev.dedalus.analysis.ForgetBounds;
import dev.dedalus.analysis.FunctionalDependencies;
import dev.dedalus.analysis.KeyAgreement;
import dev.dedalus.placement.Placement;

/**
 * Divides a part's facts among partitions by a key, so that facts that meet in a rule are in the
 * same partition.
 *
 * <pre>
 * before: collector                    after: collector 0 .. n - 1, each with the facts whose
 *           votes(s, id) :- vote(s, id).        hash(id) belongs to it
 *           done(id) :- votes(..
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#co-hash-partitioning):
 *
 * <ul>
 *   <li>Each changing relation has one key, on which all rules agree ({@link KeyAgreement}). A key
 *       consists of columns, such as {@code id}, or of values computed from columns, such as {@code
 *       hash(k)}. The agreement may rest on {@link FunctionalDependencies} (section 4.2 of the
 *       paper).
 *   <li>No rule reads an unkeyed timer (S10) or {@code incarnation} (S7), and no rule sends or
 *       retains facts without reading a changing relation.
 * </ul>
 *
 * <p>Proof: every derivation uses facts of one key and yields a fact of that key or a message. An
 * arrival therefore affects only the facts of its own key, and a partition derives exactly the
 * facts that the unpartitioned node derives for the partition's keys. Let that node take the steps
 * of all partitions one after another, each when its partition takes it. Only the first steps of
 * the partitions merge into one step, and {@link KeyAgreement} ensures that they send no message
 * twice. {@link dev.dedalus.analysis.FirstStepLoss} covers a crash between their commits.
 *
 * <p>Mechanism: senders hash the key of each message. A message without a key that only permits
 * rows to be forgotten goes to every partition ({@link ForgetBounds}).
 *
 * <p>A part before an acknowledged gate can be partitioned in the same way, if a single node is
 * behind the gate (docs/internals/rewrites.md#partitioning-at-a-gate). Each partition numbers its
 * own batches. A row belongs to one partition, so no row passes the gate from two partitions, and a
 * deletion by one partition cannot remove a row of another. The unsplit node takes the partitions'
 * steps in the order in which the node behind the gate applies their batches. The first batches of
 * all partitions are applied in one step, because together they are the first step of the unsplit
 * node.
 */
final class CoHashPartitioning implements Rewrite.Partitioning {
  @Override
  public String name() {
    return "co-hash-partitioning";
  }

  @Override
  public Step complete(Placement placement, Step step) {
    try {
      return StepKeys.complete(placement, WholePart.before(placement, step), step);
    } catch (RefusedException refused) {
      return step;
    }
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      return new Evidence(StepKeys.claims(placement, WholePart.before(placement, step), step));
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    return Admissible.of(() -> StepKeys.spread(placement, WholePart.before(placement, step), step));
  }
}
