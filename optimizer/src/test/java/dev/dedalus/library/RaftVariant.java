package dev.dedalus.library;

import dev.dedalus.placement.Placement;
import java.util.Map;
import java.util.TreeMap;

/** Builds copies of {@code raft} whose limits a short test exceeds. */
final class RaftVariant {
  /** A simulated minute can pass in every round, so a late duplicate would be executed again. */
  static final Map<String, String> LASTING_REPLIES =
      Map.of("const minutes = 10;", "const minutes = 1000000;");

  /** Retains two entries for an absent server, and sends a few rows or entries in each message. */
  static final Map<String, String> SMALL_LIMITS =
      Map.of(
          "retention * 1048576", "retention * 75",
          "const append_entries = 4096;", "const append_entries = 2;",
          "const window_bytes = 4194304;", "const window_bytes = 1000;",
          "const compacted_entries = 131072;", "const compacted_entries = 5;",
          "const chunk_bytes = 1048576;", "const chunk_bytes = 200;",
          "const chunk_buckets = 64;", "const chunk_buckets = 2;",
          "const bucket = 64;", "const bucket = 2;",
          "const region = 4096;", "const region = 3;");

  private RaftVariant() {}

  /** Returns the program's text with several sets of replacements. */
  @SafeVarargs
  static String text(Map<String, String>... changes) {
    Map<String, String> all = new TreeMap<>();
    for (Map<String, String> some : changes) {
      all.putAll(some);
    }
    return LibraryVariant.replace(ProgramLibrary.text("raft").orElseThrow(), all);
  }

  static Placement placement(String text) {
    return LibraryVariant.check(text, Map.of(), Map.of());
  }

  static Placement withLastingReplies(boolean smallLimits) {
    return placement(text(LASTING_REPLIES, smallLimits ? SMALL_LIMITS : Map.of()));
  }
}
