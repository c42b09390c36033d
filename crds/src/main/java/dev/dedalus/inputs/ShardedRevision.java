package dev.dedalus.inputs;

import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Parser;
import java.util.Optional;

/**
 * Tells the user of a library program that a later revision of it can be sharded. It only parses
 * the program, and does not plan.
 */
public final class ShardedRevision {
  private ShardedRevision() {}

  /** Returns the hint for a manifest that names a library program and an earlier revision. */
  public static Optional<String> hint(DedalusProtocol protocol) {
    String library = protocol.spec().program().library();
    Integer revision = protocol.spec().program().libraryRevision();
    return library == null || revision == null
        ? Optional.empty()
        : hint(library, new LibraryRevision(revision));
  }

  /** Returns the hint for the library program that was read, in whichever revision that was. */
  static Optional<String> hint(ReadResult reading) {
    return reading
        .inputs()
        .filter(inputs -> !inputs.program().sharding().isDeclared())
        .flatMap(_ -> reading.manifest())
        .map(manifest -> manifest.protocol().spec().program().library())
        .filter(library -> isSharded(library, LibraryRevision.LATEST))
        .map(ShardedRevision::sentence);
  }

  /** Returns the hint if the latest revision of a program is sharded and the given one is not. */
  public static Optional<String> hint(String library, LibraryRevision running) {
    return running.number() < LibraryRevision.LATEST.number()
            && isSharded(library, LibraryRevision.LATEST)
            && !isSharded(library, running)
        ? Optional.of(sentence(library))
        : Optional.empty();
  }

  /** Returns the hint for a program of which only the latest revision is known to be sharded. */
  public static String sentence(String library) {
    int latest = LibraryRevision.LATEST.number();
    return ("%s would scale with more pods after adopting library revision %d, which can be"
            + " sharded: set spec.program.libraryRevision to %d")
        .formatted(library, latest, latest);
  }

  private static boolean isSharded(String library, LibraryRevision revision) {
    return ProgramLibrary.text(library, revision)
        .flatMap(text -> Parser.parse(library, text).program())
        .stream()
        .flatMap(program -> program.declarations().stream())
        .anyMatch(declaration ->
            declaration instanceof Declaration.Request request && request.shardedBy().isPresent());
  }
}
