package dev.dedalus.cli.running;

import dev.dedalus.inputs.ShardedRevision;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tells the user of an earlier revision of a library program that the latest one can be sharded.
 */
public final class ScalingHint {
  private ScalingHint() {}

  /** Returns the hint for a plan. A plan records no revision, so its program text is compared. */
  public static Optional<String> of(Plan plan) {
    if (plan.program().sharding().isDeclared()) {
      return Optional.empty();
    }
    String name = plan.program().source().name();
    return IntStream.range(LibraryRevision.FIRST.number(), LibraryRevision.LATEST.number())
        .mapToObj(LibraryRevision::new)
        .flatMap(revision ->
            ShardedRevision.hint(name, revision).filter(_ -> runs(plan, name, revision)).stream())
        .findFirst();
  }

  private static boolean runs(Plan plan, String name, LibraryRevision revision) {
    return ProgramLibrary.text(name, revision)
        .flatMap(text -> Parser.parse(name, text).program())
        .flatMap(parsed -> Checker.check(parsed, Map.of(), new LibraryFiles(revision)).program())
        .map(ProgramText::of)
        .equals(Optional.of(plan.programText()));
  }
}
