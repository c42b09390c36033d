package dev.dedalus.planner.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Prints the most important reasons for refused rewrites, part by part. */
final class RefusalLines {
  /** A large component has more than a hundred reasons, which would hide the rest of the output. */
  static final int PER_PART_MAX = 5;

  private RefusalLines() {}

  /** Prints groups that are already ranked. */
  static List<String> of(List<RefusalGroup> ranked) {
    SequencedMap<String, List<RefusalGroup>> byPart = new LinkedHashMap<>();
    ranked.forEach(
        group -> byPart.computeIfAbsent(group.component(), _ -> new ArrayList<>()).add(group));
    List<String> lines = new ArrayList<>();
    byPart.forEach((part, groups) -> {
      for (RefusalGroup group : groups.stream().limit(PER_PART_MAX).toList()) {
        lines.addAll(Paragraph.of(group.wouldHelp() ? "  *  " : "  -  ", group.attempt()));
        lines.addAll(Paragraph.of("       ", group.reason()));
      }
      if (groups.size() > PER_PART_MAX) {
        int more = groups.size() - PER_PART_MAX;
        lines.add("     .. and " + more + " more for " + part + "; --output html lists all");
      }
    });
    return lines;
  }
}
