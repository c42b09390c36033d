package dev.dedalus.library;

import dev.dedalus.placement.Placement;
import java.util.Map;
import java.util.TreeMap;

/** Builds programs on copies of {@code lib/raft} whose limits a short test exceeds. */
public final class RaftVariant {

  /** A simulated minute can pass in every round, so a late duplicate would be executed again. */
  public static final Map<String, String> LASTING_REPLIES =
      Map.of("const minutes = 10;", "const minutes = 1000000;");

  /** Retains two entries for an absent server, and sends a few rows or entries in each message. */
  public static final Map<String, String> SMALL_LIMITS =
      Map.of(
          "retained_bytes / k", "600 / k",
          "const batch_entries = 4096;", "const batch_entries = 2;",
          "const window_bytes = 4194304;", "const window_bytes = 1000;",
          "const compacted_entries = 131072;", "const compacted_entries = 5;",
          "const chunk_bytes = 1048576;", "const chunk_bytes = 1200;",
          "const chunk_rows = 4096;", "const chunk_rows = 4;",
          "const expired_rows = 4096;", "const expired_rows = 2;");

  private RaftVariant() {}

  /** Returns the library's {@code raft} on a library with these replacements. */
  @SafeVarargs
  static Placement placement(Map<String, String>... changes) {
    return placement(ProgramLibrary.text("raft").orElseThrow(), Map.of(), changes);
  }

  /** Returns any program. Each replacement must apply to exactly one file of {@code lib/raft}. */
  @SafeVarargs
  public static Placement placement(
      String text, Map<String, Integer> parameters, Map<String, String>... changes) {
    Map<String, Map<String, String>> byFile = new TreeMap<>();
    for (Map<String, String> some : changes) {
      some.forEach((before, after) ->
          byFile.computeIfAbsent(fileWith(before), _ -> new TreeMap<>()).put(before, after));
    }
    return LibraryVariant.check(text, parameters, byFile);
  }

  private static String fileWith(String piece) {
    return ProgramLibrary.files().stream()
        .filter(file ->
            file.startsWith("lib/raft/") && ProgramLibrary.file(file).orElseThrow().contains(piece))
        .reduce((one, other) -> {
          throw new AssertionError(one + " and " + other + " both have " + piece);
        })
        .orElseThrow(() -> new AssertionError("lib/raft lacks " + piece));
  }

  static Placement withLastingReplies(boolean smallLimits) {
    return placement(LASTING_REPLIES, smallLimits ? SMALL_LIMITS : Map.of());
  }
}
