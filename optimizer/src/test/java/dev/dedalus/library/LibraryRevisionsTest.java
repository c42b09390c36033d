package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Released revisions never change, and their durable state fits the latest revision. */
class LibraryRevisionsTest {
  private static CheckedProgram program(String name, LibraryRevision text, LibraryRevision files) {
    return Programs.checkOnce(ProgramLibrary.text(name, text).orElseThrow(), Map.of(), files)
        .program()
        .orElseThrow();
  }

  /** The hashes are those of the texts that commit c7210f8 writes into plans. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          benchmark/hash-set, 5d1733e5c27ba18d
          benchmark/paxos, 60d72a4a5fd503c3
          benchmark/pbft, 3436d5670d6c577a
          benchmark/set-co-hash, 4ddfa142888c96b1
          benchmark/set-dependencies, 189e2872896b61a8
          benchmark/set-functional, 252c736f7f833584
          benchmark/set-independent, f9da4a2d6c023563
          benchmark/set-monotone, 71ededeac650e504
          benchmark/set-partial, 9924060ac383d38b
          benchmark/twopc, 07f7c86f6b88afeb
          benchmark/voting, 956452e1019999dc
          chain, 65d4de613b748415
          kv, 597e83d788ee1f23
          lock, 6af7f5dcbab97d34
          log, 4d11c6f503544e8e
          quorum-write, f114b878114e0ae2
          twopc, a23ed45b123600f2
          """)
  void theFirstRevisionIsAsReleased(String name, String hash) {
    assertEquals(hash, hash(name, LibraryRevision.FIRST));
  }

  /** The hashes are those of the programs that the next revision changed. */
  @ParameterizedTest
  @CsvSource({
    "chain, 6d1e29de78a9b828",
    "kv, 6dcfe458b0949a2c",
    "lock, 3eedc5e420aca3d6",
    "log, c6056b1b734a3fbd"
  })
  void theSecondRevisionIsFrozen(String name, String hash) {
    assertEquals(hash, hash(name, new LibraryRevision(2)));
  }

  /** The hashes are those of the texts that commit abb0351 writes into plans. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          benchmark/hash-set, 5d1733e5c27ba18d
          benchmark/paxos, 60d72a4a5fd503c3
          benchmark/pbft, 3436d5670d6c577a
          benchmark/set-co-hash, 4ddfa142888c96b1
          benchmark/set-dependencies, 189e2872896b61a8
          benchmark/set-functional, 252c736f7f833584
          benchmark/set-independent, f9da4a2d6c023563
          benchmark/set-monotone, 71ededeac650e504
          benchmark/set-partial, 9924060ac383d38b
          benchmark/twopc, 07f7c86f6b88afeb
          benchmark/voting, 956452e1019999dc
          chain, 0c1a514e1ad54fc5
          kv, b962678e1854a9c9
          lock, 5dd8c426d5a152ff
          log, 9fd13fe5bff251b6
          quorum-write, d7489c0023874716
          raft, 176f0095401dbb0f
          sharded-lock, e1fe913d8d70b86d
          twopc, 54d81b233b5bf0ec
          """)
  void theThirdRevisionIsAsReleased(String name, String hash) {
    assertEquals(hash, hash(name, new LibraryRevision(3)));
  }

  /** Users' programs also include files that no library program does. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          lib/paxos/acceptor.ded, 599d68f6ef76203e
          lib/paxos/machine.ded, db8e7bbadc5a0de9
          lib/paxos/proposer.ded, fc409ef80e708a12
          lib/paxos/reads/acceptor.ded, fbaa5d443bfe0403
          lib/paxos/reads/proposer.ded, bf585b3c1f6441e4
          lib/paxos/reads/replica.ded, 3b5d14a6f45e234a
          lib/paxos/replica.ded, 50caa0307edac60b
          lib/quorum.ded, 21bf6889ad7c936d
          """)
  void theFilesOfTheThirdRevisionAreAsReleased(String name, String hash) {
    assertEquals(hash, hash(name, new LibraryRevision(3)));
  }

  /** A change of the library needs a new {@link LibraryRevision}. */
  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6})
  void aLaterRevisionIsAsReleased(int number) throws IOException {
    LibraryRevision revision = new LibraryRevision(number);
    List<String> pinned =
        Files.readAllLines(
            Path.of("src/test/resources/dev/dedalus/library/revision-" + number + ".txt"));
    List<String> names = pinned.stream().map(line -> line.substring(0, line.indexOf(' '))).toList();

    assertTrue(names.containsAll(ProgramLibrary.names(revision)), names::toString);
    assertEquals(pinned, names.stream().map(name -> name + " " + hash(name, revision)).toList());
  }

  /** Returns the hash of an includable file, or of the text that a plan has for a program. */
  private static String hash(String name, LibraryRevision revision) {
    return Sha256.hex(
        name.startsWith("lib/")
            ? ProgramLibrary.file(name, revision).orElseThrow()
            : ProgramText.of(program(name, revision, revision)),
        8);
  }

  /** Without this, the planner could not partition the rules that count votes. */
  @ParameterizedTest
  @CsvSource({"kv, paxos::settled", "benchmark/paxos, settled"})
  void settledMayRepeatInEveryRevision(String name, String channel) {
    for (int number = 1; number <= LibraryRevision.LATEST.number(); number++) {
      LibraryRevision revision = new LibraryRevision(number);
      assertEquals(Set.of(channel), program(name, revision, revision).repeating());
    }
  }

  /** A released program with the latest files is what a user's own program on lib/paxos is. */
  @ParameterizedTest
  @MethodSource("dev.dedalus.library.ProgramLibrary#names")
  void anUpdateNeverNeedsDiscard(String name) {
    for (int number = 1; number < LibraryRevision.LATEST.number(); number++) {
      LibraryRevision old = new LibraryRevision(number);
      if (!ProgramLibrary.names(old).contains(name)) {
        continue;
      }
      DurableSchema before =
          DurableSchema.of(Placement.asWritten(program(name, old, old).logged()));
      for (LibraryRevision text : List.of(old, LibraryRevision.LATEST)) {
        DurableSchema after =
            DurableSchema.of(
                Placement.asWritten(program(name, text, LibraryRevision.LATEST).logged()));
        assertEquals(Optional.empty(), SchemaChange.between(before, after).refusal(List.of()));
      }
    }
  }

  /** Replicas that had executed different prefixes of the log would grant different tokens. */
  @Test
  void theTwoLockServicesDoNotMigrateToEachOther() {
    DurableSchema lock = DurableSchema.of(LibraryVariant.asWritten("lock"));
    DurableSchema sharded = DurableSchema.of(LibraryVariant.asWritten("sharded-lock"));
    assertTrue(SchemaChange.between(lock, sharded).refusal(List.of()).isPresent());
    assertTrue(SchemaChange.between(sharded, lock).refusal(List.of()).isPresent());
  }
}
