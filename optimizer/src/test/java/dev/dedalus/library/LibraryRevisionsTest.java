package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.DurableSchema;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.SchemaChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.stored.StoredPlans;
import dev.dedalus.value.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first revision never changes, and its durable state fits the latest revision. */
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
    assertEquals(
        hash,
        Sha256.hex(ProgramText.of(program(name, LibraryRevision.FIRST, LibraryRevision.FIRST)), 8));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6, 8})
  void noOtherRevisionHasTexts(int number) {
    LibraryRevision revision = new LibraryRevision(number);
    assertThrows(IllegalArgumentException.class, () -> ProgramLibrary.text("kv", revision));
    assertThrows(
        IllegalArgumentException.class, () -> ProgramLibrary.file("lib/quorum.ded", revision));
  }

  /** Without this, the planner could not partition the rules that count votes. */
  @ParameterizedTest
  @CsvSource({"kv, paxos::settled", "benchmark/paxos, settled"})
  void settledMayRepeatInTheFirstAndTheLatestRevision(String name, String channel) {
    for (LibraryRevision revision : List.of(LibraryRevision.FIRST, LibraryRevision.LATEST)) {
      assertEquals(Set.of(channel), program(name, revision, revision).repeating());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv-2", "kv-3"})
  void settledMayRepeatInAStoredPlan(String plan) {
    assertEquals(Set.of("paxos::settled"), StoredPlans.program(plan).repeating());
  }

  /** A released program with the latest files is what a user's own program on lib/paxos is. */
  @ParameterizedTest
  @FieldSource("dev.dedalus.stored.FirstRevision#NAMES")
  void anUpdateNeverNeedsDiscard(String name) {
    LibraryRevision old = LibraryRevision.FIRST;
    DurableSchema before = DurableSchema.of(Placement.asWritten(program(name, old, old).logged()));
    for (LibraryRevision text : List.of(old, LibraryRevision.LATEST)) {
      DurableSchema after =
          DurableSchema.of(
              Placement.asWritten(program(name, text, LibraryRevision.LATEST).logged()));
      assertEquals(Optional.empty(), SchemaChange.between(before, after).refusal(List.of()));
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
