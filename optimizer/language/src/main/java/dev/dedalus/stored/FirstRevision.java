package dev.dedalus.stored;

import java.util.List;

/**
 * The contents of library revision 1. Volumes of release 2 have no record of their plan, and their
 * names contain the hash of its nodes. To adopt them, the operator must compile the same texts
 * again, so these files must never be edited.
 */
public final class FirstRevision {
  /** The resource directory of the texts. */
  public static final String DIRECTORY = "/dev/dedalus/stored/revision-1/";

  /** The names of the programs, in order. */
  public static final List<String> NAMES =
      List.of(
          "benchmark/hash-set",
          "benchmark/paxos",
          "benchmark/pbft",
          "benchmark/set-co-hash",
          "benchmark/set-dependencies",
          "benchmark/set-functional",
          "benchmark/set-independent",
          "benchmark/set-monotone",
          "benchmark/set-partial",
          "benchmark/twopc",
          "benchmark/voting",
          "chain",
          "kv",
          "lock",
          "log",
          "quorum-write",
          "twopc");

  /** The files that programs could include, in order. */
  public static final List<String> FILES =
      List.of(
          "lib/paxos/acceptor.ded",
          "lib/paxos/machine.ded",
          "lib/paxos/proposer.ded",
          "lib/paxos/replica.ded",
          "lib/quorum.ded");

  private FirstRevision() {}
}
