package dev.dedalus.planner.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What a request costs a node of each part, by cost terms, and how busy nodes are. */
final class LoadTable {
  private static final int NAME = 26;
  private static final int NUMBER = 7;

  private LoadTable() {}

  static List<String> of(ExplainedPlan plan) {
    List<String> lines = new ArrayList<>();
    // The routers have every term of the nodes.
    Set<String> units = plan.costs().getFirst().terms().keySet();
    lines.add(head(units));
    plan.costs().forEach(cost -> lines.add(row(cost, units)));
    CostedPlacement shown = plan.shown();
    lines.add(
        pad("all")
            + right(String.valueOf(shown.prediction().pods()))
            + right(number(shown.costs().sizing().totalMicros())));
    return lines;
  }

  private static String head(Set<String> units) {
    StringBuilder head = new StringBuilder(pad("part")).append(right("nodes"));
    head.append(right("µs"));
    units.forEach(unit -> head.append(right(unit)));
    return head.append(right("busy")).toString();
  }

  private static String row(NodeCost cost, Set<String> units) {
    StringBuilder row = new StringBuilder(pad(cost.part()));
    row.append(right(String.valueOf(cost.nodes()))).append(right(number(cost.micros())));
    units.forEach(unit -> row.append(below(unit, number(cost.terms().getOrDefault(unit, 0.0)))));
    return row.append(right(String.format(Locale.ROOT, "%.0f %%", 100 * cost.busy()))).toString();
  }

  private static String number(double number) {
    return String.format(Locale.ROOT, "%.2f", number);
  }

  private static String pad(String text) {
    return text.length() >= NAME
        ? text.substring(0, NAME - 3) + ".. "
        : text + " ".repeat(NAME - text.length());
  }

  private static String right(String text) {
    return below("", text);
  }

  /** In a column that is wide enough for its head. */
  private static String below(String head, String text) {
    return " ".repeat(Math.max(1, Math.max(NUMBER, head.length() + 1) - text.length())) + text;
  }
}
