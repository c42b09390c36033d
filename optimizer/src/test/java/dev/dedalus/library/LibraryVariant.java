package dev.dedalus.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Value;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Builds programs on the library, or on a copy of it whose limits a short test exceeds. */
public final class LibraryVariant {
  private static final String MACHINE = "lib/paxos/machine.ded";
  private static final String PROPOSER = "lib/paxos/proposer.ded";

  /** With these limits, a {@code retention} of 1 MiB is four commands. */
  private static final Map<String, String> SMALL_LIMITS =
      Map.of(
          "const overhead = 256;", "const overhead = 262144;",
          "const chunk_bytes = 1048576;", "const chunk_bytes = 64;",
          "const chunk_slots = 4096;", "const chunk_slots = 4;",
          "const probe_slots = 64;", "const probe_slots = 1;",
          "const bucket = 32;", "const bucket = 2;",
          "const region = 4096;", "const region = 3;",
          "const window = 1024;", "const window = 3;");

  // Placements are immutable, so all test classes share them.
  private static final Map<Variant, Placement> CHECKED = new ConcurrentHashMap<>();

  private record Variant(
      String text,
      Map<String, Integer> parameters,
      Map<String, Map<String, String>> changes,
      LibrarySources revision) {}

  private LibraryVariant() {}

  /** An unchanged library program. */
  static Placement asWritten(String library) {
    return check(ProgramLibrary.text(library).orElseThrow(), Map.of(), Map.of());
  }

  /** The same unoptimized program, with nodes that restart empty. */
  static Placement ephemeral(Placement written) {
    return Placement.asWritten(written.program().ephemeral());
  }

  /** The placement after the step with this number, which must apply. */
  static Placement rewritten(Placement placement, Step step, int number) {
    return switch (RewriteCatalogue.apply(placement, step, number)) {
      case RewriteResult.Applied applied -> applied.placement();
      case RewriteResult.Refused(var refusal) -> throw new AssertionError(refusal.message());
    };
  }

  /** A library program that retains four commands for an absent replica. */
  static Placement small(String library, int f) {
    return small(ProgramLibrary.text(library).orElseThrow(), Map.of("f", f, "retention", 1));
  }

  /** The same in any revision, with these parameters. */
  static Placement small(String library, Map<String, Integer> parameters, LibrarySources revision) {
    return check(revision.text(library), parameters, Map.of(MACHINE, SMALL_LIMITS), revision);
  }

  /** Any program on the files of any revision, which also hardly wait for a slow replica. */
  public static Placement impatient(String text, LibrarySources revision) {
    Map<String, String> changes = new TreeMap<>(SMALL_LIMITS);
    changes.put("timer still(r, p) 2s", "timer still(r, p) 10ms");
    changes.put("timer overdue(r) 2s", "timer overdue(r) 10ms");
    return check(text, Map.of(), Map.of(MACHINE, changes), revision);
  }

  /** Any program, with these parameters. */
  public static Placement small(String text, Map<String, Integer> parameters) {
    return check(text, parameters, MACHINE, SMALL_LIMITS);
  }

  /** A library program with these parameters, and with changes to {@code proposer.ded}. */
  static Placement of(
      String library, Map<String, Integer> parameters, Map<String, String> changes) {
    return check(ProgramLibrary.text(library).orElseThrow(), parameters, PROPOSER, changes);
  }

  /**
   * A library program whose sessions do not expire. A simulated minute can pass in every round, so
   * a late duplicate would otherwise be executed again.
   */
  static Placement withLastingSessions(String library, boolean smallLimits) {
    Map<String, String> changes = new TreeMap<>(smallLimits ? SMALL_LIMITS : Map.of());
    changes.putAll(RaftVariant.LASTING_REPLIES);
    Map<String, Integer> parameters = smallLimits ? Map.of("retention", 1) : Map.of();
    return check(ProgramLibrary.text(library).orElseThrow(), parameters, MACHINE, changes);
  }

  /** The same for a program that has its own rules for sessions. */
  static Placement withOwnLastingSessions(String library) {
    Map<String, String> changes = Map.of(":- lows(c, _).", ":- lows(c, _), c == nobody.");
    return check(replace(ProgramLibrary.text(library).orElseThrow(), changes), Map.of(), Map.of());
  }

  private static Placement check(
      String text, Map<String, Integer> parameters, String file, Map<String, String> changes) {
    return check(text, parameters, Map.of(file, changes));
  }

  /** Any program, with changes to the files of the library, by their names. */
  static Placement check(
      String text, Map<String, Integer> parameters, Map<String, Map<String, String>> changes) {
    return check(text, parameters, changes, LibrarySources.LATEST);
  }

  /** The same on the files of any revision. */
  static Placement check(
      String text,
      Map<String, Integer> parameters,
      Map<String, Map<String, String>> changes,
      LibrarySources revision) {
    IncludedTexts files =
        (_, path) ->
            new IncludedTexts.Present(
                new IncludedText(
                    changes.containsKey(path) ? path : "library:" + path,
                    replace(revision.file(path), changes.getOrDefault(path, Map.of()))));
    return CHECKED.computeIfAbsent(
        new Variant(text, parameters, changes, revision), _ -> check(text, parameters, files));
  }

  /** Any program, on the unchanged files of a revision. */
  public static Placement onRevision(
      String text, Map<String, Integer> parameters, LibrarySources revision) {
    return check(text, parameters, Map.of(), revision);
  }

  private static Placement check(
      String text, Map<String, Integer> parameters, IncludedTexts files) {
    Map<String, Value> values = new TreeMap<>();
    parameters.forEach((name, value) -> values.put(name, Value.of(value)));
    CheckResult checked =
        Checker.check(Parser.parse("variant", text).program().orElseThrow(), values, files);
    return Placement.asWritten(
        checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics())));
  }

  /** Replaces pieces of a text, each of which must occur exactly once. */
  public static String replace(String text, Map<String, String> changes) {
    String result = text;
    for (Map.Entry<String, String> change : changes.entrySet()) {
      String before = change.getKey();
      assertEquals(2, result.split(Pattern.quote(before), -1).length, "occurs once: " + before);
      result = result.replace(before, change.getValue());
    }
    return result;
  }
}
