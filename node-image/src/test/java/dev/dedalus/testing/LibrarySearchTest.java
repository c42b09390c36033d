package dev.dedalus.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.library.LibrarySources;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.check.Checker;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The fault search on every replicated program of the library, with slow replicas, a tiny retention
 * and lost disks together. {@link PlantedBug} shows that such a search finds real faults.
 */
class LibrarySearchTest {
  private static final int RUNS = Integer.getInteger("search.runs", 500);

  static final List<String> REPLICATED =
      List.of(
          "chain", "kv", "lock", "log", "queue", "quorum-write", "raft", "sharded-lock", "store");

  /** No node of {@code twopc} has a copy of another's data. */
  @Test
  void everyReplicatedProgramIsSearched() {
    assertEquals(
        REPLICATED,
        ProgramLibrary.names().stream()
            .filter(name -> !name.startsWith("benchmark/") && !name.equals("twopc"))
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @FieldSource("REPLICATED")
  @Tag("slow-explore")
  void survivesLostDisksAfterLag(String name) {
    Tested.assertPasses(search(LibrarySearches.withTinyRetention(name)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "sharded-lock"})
  @Tag("slow-explore")
  void noLeaseEndsEarly(String name) {
    Tested.assertPasses(search(LibrarySearches.withLeaseTest(name, LibrarySources.LATEST)));
  }

  private static TestResult search(Placement placement) {
    return Explorer.explore(
        placement,
        Checker.tests(placement.program()).stream()
            .filter(test -> test.clients().isPresent())
            .toList()
            .getLast(),
        new Explorer.Options(1, RUNS, true),
        new AllCores());
  }
}
