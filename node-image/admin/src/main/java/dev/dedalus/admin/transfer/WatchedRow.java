package dev.dedalus.admin.transfer;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The insertion or deletion of a row that a {@link RowWatch} selects.
 *
 * @param value the row's first column
 * @param hash identifies the row among those of its table
 */
record WatchedRow(int shard, String table, boolean isPresent, long value, long hash) {
  private static final Pattern LINE =
      Pattern.compile(
          TransferProtocol.ROW + "([0-9]{1,9}) (\\S+) ([+-]) ([0-9a-f]{16}) ([0-9a-f]{16})");

  /** Returns the row of a line, or empty if it is another line. */
  static Optional<WatchedRow> parse(String line) {
    Matcher row = LINE.matcher(line);
    return row.matches()
        ? Optional.of(
            new WatchedRow(
                Integer.parseInt(row.group(1)),
                row.group(2),
                row.group(3).equals("+"),
                HexFormat.fromHexDigitsToLong(row.group(4)),
                HexFormat.fromHexDigitsToLong(row.group(5))))
        : Optional.empty();
  }

  String line() {
    HexFormat hex = HexFormat.of();
    return TransferProtocol.ROW
        + String.join(
            " ",
            Integer.toString(shard),
            table,
            isPresent ? "+" : "-",
            hex.toHexDigits(value),
            hex.toHexDigits(hash));
  }
}
