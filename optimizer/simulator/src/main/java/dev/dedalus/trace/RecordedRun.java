package dev.dedalus.trace;

import dev.dedalus.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The events of one simulated run, with the row changes of each step. */
public final class RecordedRun {
  private final Placement placement;
  private final RowText text;
  private final TraceLimits limits;
  private final List<Entry> entries;
  private final List<String> excerpt;
  private final long omittedLines;

  /** An event with its line, if it has one, and its simulated time, if the run has a clock. */
  record Entry(TraceEvent event, Optional<String> line, OptionalLong millis) {}

  RecordedRun(
      Placement placement,
      RowText text,
      TraceLimits limits,
      List<Entry> entries,
      List<String> excerpt,
      long omittedLines) {
    this.placement = placement;
    this.text = text;
    this.limits = limits;
    this.entries = entries;
    this.excerpt = excerpt;
    this.omittedLines = omittedLines;
  }

  /** Returns the complete trace. If it exceeds its size limit, the last line says so. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    entries.forEach(entry -> entry.line().ifPresent(lines::add));
    if (omittedLines > 0) {
      lines.add(".. " + omittedLines + " more ..");
    }
    return lines;
  }

  /** Returns the first 40 and the last 20 lines, each with at most 4 arrivals and 4 messages. */
  public List<String> excerpt() {
    return excerpt;
  }

  /** Two runs are equal if they have the same lines. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RecordedRun run && lines().equals(run.lines());
  }

  @Override
  public int hashCode() {
    return lines().hashCode();
  }

  @Override
  public String toString() {
    return "a run of " + entries.size() + " events";
  }

  Placement placement() {
    return placement;
  }

  RowText text() {
    return text;
  }

  TraceLimits limits() {
    return limits;
  }

  List<Entry> entries() {
    return entries;
  }

  long omittedLines() {
    return omittedLines;
  }
}
