package dev.dedalus.library;

import dev.dedalus.stored.FirstRevision;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The programs that manifests name by {@code program: {library: benchmark/voting}}, and the files
 * that any program may include by {@code include "lib/.."}.
 */
public final class ProgramLibrary {
  private static final List<String> NAMES =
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
          "queue",
          "quorum-write",
          "raft",
          "sharded-lock",
          "store",
          "twopc");

  private static final List<String> FILES =
      List.of(
          "lib/in-order.ded",
          "lib/numbering.ded",
          "lib/paxos/acceptor.ded",
          "lib/paxos/machine.ded",
          "lib/paxos/proposer.ded",
          "lib/paxos/reads/acceptor.ded",
          "lib/paxos/reads/proposer.ded",
          "lib/paxos/reads/replica.ded",
          "lib/paxos/replica.ded",
          "lib/quorum.ded",
          "lib/raft/background.ded",
          "lib/raft/balancing.ded",
          "lib/raft/clock.ded",
          "lib/raft/compaction.ded",
          "lib/raft/containment.ded",
          "lib/raft/courier.ded",
          "lib/raft/deliveries.ded",
          "lib/raft/election.ded",
          "lib/raft/entries.ded",
          "lib/raft/failures.ded",
          "lib/raft/installing.ded",
          "lib/raft/joining.ded",
          "lib/raft/machine.ded",
          "lib/raft/pacing.ded",
          "lib/raft/packing.ded",
          "lib/raft/parking.ded",
          "lib/raft/read-index.ded",
          "lib/raft/reads.ded",
          "lib/raft/releases.ded",
          "lib/raft/repair.ded",
          "lib/raft/replication.ded",
          "lib/raft/requests.ded",
          "lib/raft/reviews.ded",
          "lib/raft/rounds.ded",
          "lib/raft/server.ded",
          "lib/raft/service.ded",
          "lib/raft/sessions.ded",
          "lib/raft/snapshots.ded",
          "lib/raft/starting.ded",
          "lib/raft/strict-reads.ded",
          "lib/raft/time.ded",
          "lib/raft/timed.ded",
          "lib/raft/transactions.ded",
          "lib/raft/unkeyed.ded",
          "lib/raft/untimed.ded",
          "lib/raft/waiting-reads.ded",
          "lib/raft/waiting.ded",
          "lib/reliable/messages.ded",
          "lib/reliable/receiver.ded",
          "lib/reliable/sender.ded",
          "lib/turns.ded");

  private ProgramLibrary() {}

  /** All names, in order. */
  public static List<String> names() {
    return NAMES;
  }

  /** The names of the programs that a revision has, in order. */
  public static List<String> names(LibraryRevision revision) {
    return isLatest(revision) ? NAMES : FirstRevision.NAMES;
  }

  /** Returns the latest text of a program, or empty if there is none of this name. */
  public static Optional<String> text(String name) {
    return text(name, LibraryRevision.LATEST);
  }

  /** Returns a program's text in a revision, or empty if that revision has no such program. */
  public static Optional<String> text(String name, LibraryRevision revision) {
    return names(revision).contains(name)
        ? Optional.of(read(name + ".ded", revision))
        : Optional.empty();
  }

  /** Names of the files that programs may include, in order: {@code lib/quorum.ded}. */
  public static List<String> files() {
    return FILES;
  }

  /** Returns the latest text of such a file, or empty if there is none of this name. */
  public static Optional<String> file(String name) {
    return file(name, LibraryRevision.LATEST);
  }

  /** Returns the text of such a file in a revision, or empty if there is none of this name. */
  public static Optional<String> file(String name, LibraryRevision revision) {
    return (isLatest(revision) ? FILES : FirstRevision.FILES).contains(name)
        ? Optional.of(read(name, revision))
        : Optional.empty();
  }

  /** Throws for a revision whose texts this version does not contain. */
  private static boolean isLatest(LibraryRevision revision) {
    if (!revision.equals(LibraryRevision.LATEST) && !revision.equals(LibraryRevision.FIRST)) {
      throw new IllegalArgumentException(
          "this version does not contain the texts of library revision " + revision.number());
    }
    return revision.equals(LibraryRevision.LATEST);
  }

  private static String read(String name, LibraryRevision revision) {
    return resource(isLatest(revision) ? name : FirstRevision.DIRECTORY + name)
        .orElseThrow(() -> new IllegalStateException("the library lacks " + name));
  }

  private static Optional<String> resource(String name) {
    try (InputStream file = ProgramLibrary.class.getResourceAsStream(name)) {
      return file == null
          ? Optional.empty()
          : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("the library's " + name + " cannot be read", e);
    }
  }
}
