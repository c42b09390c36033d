package dev.dedalus.cli.table;

import dev.dedalus.engine.plan.TableScan;
import dev.dedalus.planner.explain.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The section of an explanation that names the requests which scan a table. */
final class ScanText {
  private ScanText() {}

  /** Returns the section after an empty line, or nothing if there are no scans. */
  static String of(List<TableScan> scans) {
    if (scans.isEmpty()) {
      return "";
    }
    List<String> lines =
        new ArrayList<>(List.of("", "Requests that slow down as a table grows", ""));
    for (TableScan scan : scans) {
      String place = String.format(Locale.ROOT, "  line %-4d ", scan.rule().line());
      lines.addAll(Paragraph.of(place, describe(scan)));
    }
    return String.join("\n", lines) + "\n";
  }

  private static String describe(TableScan scan) {
    String requests =
        scan.requests().stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    String table = "`" + scan.table() + "`";
    return requests
        + switch (scan.kind()) {
          case READS_ALL ->
              ": the rule reads every row of "
                  + table
                  + ". Bind one of its columns, or compare a column with a value of the request.";
          case NUMBERS_GROUP ->
              ": the rule numbers all matching rows of "
                  + table
                  + ". To read only the first rows, sort by its columns, and let every reader"
                  + " bound the number by a constant or by a key of `index`.";
          case RENUMBERS_VIEW ->
              ": each change of "
                  + table
                  + " renumbers all rows of the view. Number the rows in a rule that starts from"
                  + " the request which reads them.";
        };
  }
}
