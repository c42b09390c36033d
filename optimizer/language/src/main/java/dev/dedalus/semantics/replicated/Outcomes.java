package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.NO_BYTES;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.tuple;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;

/**
 * The possible outcomes of a transaction, among which {@code lib/raft/service.ded} and {@code
 * reads.ded} choose the one with the lowest rank. Ranks and codes must agree with those files.
 */
final class Outcomes {

  /** The ranks of {@code transactions.ded} follow this one. */
  static final int REJECT_RANK = -3;

  /** The rank of a command that writes too large a row. The declared replies follow it. */
  static final int OVERSIZED_RANK = 1;

  /** The stored code of {@code reject}. */
  static final int REJECTED = 1;

  /** The stored code of a command that writes or sends too large a row. */
  private static final int OVERSIZED = 3;

  private Outcomes() {}

  /** Returns the head of a rule that proposes an outcome for the current command. */
  static BodyItem.Literal said(int rank, long code, Term fields) {
    return raft("said", tuple(rank, code, fields));
  }

  /** Fails a command if the size of a row exceeds what a snapshot can transfer. */
  static void limitSize(BodyItem.Literal row, Packing packing, int rank, GeneratedRules out) {
    packing
        .exceeds(row.arguments(), ReplicatedService.ROW_BYTES_MAX)
        .ifPresent(tooLarge -> out.derive(said(rank, OVERSIZED, NO_BYTES), row, tooLarge));
  }

  /** Returns the message of an aborted transaction. */
  static Term detail(String cause) {
    return Trees.text(cause + "; the request had no effect");
  }
}
