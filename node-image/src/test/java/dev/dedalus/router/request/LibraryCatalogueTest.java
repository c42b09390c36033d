package dev.dedalus.router.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Catalogue;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Frames identify requests and replies by position, so a library update may only append. */
class LibraryCatalogueTest {
  @ParameterizedTest
  @ValueSource(strings = {"chain", "kv", "lock", "log", "quorum-write", "twopc"})
  void releasedRequestsAndRepliesKeepTheirNumbers(String name) {
    Catalogue released = catalogue(name, LibraryRevision.FIRST);
    Catalogue latest = catalogue(name, LibraryRevision.LATEST);

    assertEquals(released.requests(), latest.requests().subList(0, released.requests().size()));
    assertEquals(released.replies(), latest.replies().subList(0, released.replies().size()));
  }

  private static Catalogue catalogue(String name, LibraryRevision revision) {
    String text = ProgramLibrary.text(name, revision).orElseThrow();
    return ProgramCatalogue.of(
        Checker.check(
                Parser.parse(name, text).program().orElseThrow(),
                Map.of(),
                new LibraryFiles(revision))
            .program()
            .orElseThrow());
  }
}
