package dev.dedalus.inputs;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Span;
import java.util.stream.Stream;

/** Tells which statements of a program come from the library. A plan does not record that. */
public final class LibraryUse {
  private static final String LIBRARY = "library:";

  private LibraryUse() {}

  /** Whether the whole program is one of the library. */
  public static boolean isLibraryProgram(CheckedProgram program) {
    return program.source().file().startsWith(LIBRARY);
  }

  /** Whether a place is in an included file of the library. */
  public static boolean isInLibrary(Span span) {
    return span.included().filter(file -> file.name().startsWith(LIBRARY)).isPresent();
  }

  /** Whether a user's program includes files of the library, which a new revision can change. */
  public static boolean includesLibrary(CheckedProgram program) {
    return !isLibraryProgram(program)
        && program.source().declarations().stream()
            .flatMap(declaration ->
                declaration instanceof Declaration.Component component
                    ? component.body().stream()
                    : Stream.of(declaration))
            .anyMatch(statement -> isInLibrary(statement.span()));
  }
}
