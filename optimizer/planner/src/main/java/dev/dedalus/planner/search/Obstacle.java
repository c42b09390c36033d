package dev.dedalus.planner.search;

import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules without which a part could be partitioned.
 *
 * @param causes the rules, grouped by their reason, with the most work first
 * @param key the key on which the other rules agree
 * @param gate why no keyed gate separates the rules, if they maintain a counter or read the clock
 */
public record Obstacle(
    String part, List<Cause> causes, Optional<String> key, Optional<String> gate) {
  /** A longer list would not fit a condition's message. */
  private static final int CAUSES_SHOWN = 6;

  public Obstacle {
    causes = List.copyOf(causes);
  }

  /**
   * Rules that are sequential for one reason.
   *
   * @param reason a clause that can follow the list of lines
   * @param share their fraction of the part's CPU time, apart from socket operations and the WAL
   */
  public record Cause(String reason, List<Span> rules, double share) {
    public Cause {
      rules = List.copyOf(rules);
    }

    /** Such as {@code lines 7, 9}. A rule of an included file has the file's name. */
    String lines() {
      List<String> places =
          rules.stream()
              .map(span -> span.includedLine().orElse(Integer.toString(span.line())))
              .distinct()
              .toList();
      return (places.size() == 1 ? "line " : "lines ") + String.join(", ", places);
    }
  }

  /** One sentence, without its period. */
  public String summary() {
    int rules = causes.stream().mapToInt(cause -> cause.rules().size()).sum();
    return "%s %s sequential, with %s of its load"
        .formatted(
            rules == 1 ? "1 rule keeps" : rules + " rules keep",
            part,
            percent(causes.stream().mapToDouble(Cause::share).sum()));
  }

  /** One line for each cause, and one each about the key and the keyed gate. */
  public List<String> details() {
    return Stream.concat(causeLines(), remarks()).toList();
  }

  private Stream<String> remarks() {
    return Stream.concat(
        key.map("the other rules agree on the key "::concat).stream(), gate.stream());
  }

  private Stream<String> causeLines() {
    return causes.stream()
        .map(cause ->
            "%s (%s): %s".formatted(cause.lines(), percent(cause.share()), cause.reason()));
  }

  /** The summary and the main causes, on one line. */
  public String text() {
    return summary()
        + causeLines()
            .limit(CAUSES_SHOWN)
            .collect(
                Collectors.joining("; ", ": ", causes.size() > CAUSES_SHOWN ? "; and others" : ""))
        + remarks().map("; "::concat).collect(Collectors.joining());
  }

  private static String percent(double share) {
    long percent = Math.round(100 * share);
    return percent == 0 ? "under 1 %" : percent + " %";
  }
}
