package dev.dedalus.semantics.replicated;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Sha256;
import java.util.Map;
import java.util.stream.Collectors;

/** The names in an expansion. Those of tables and columns are stored data. */
final class Names {

  /** The prefix under which {@code lib/raft} is included, and of every generated relation. */
  static final String PREFIX = RaftSchema.PREFIX;

  static final String COLUMN_PREFIX = "raft_";

  /** The column with the log index of the command that wrote a row. */
  static final String INDEX = RowRules.ADDED_COLUMNS.getFirst();

  /** The column that numbers the rows that one command wrote to a table. */
  static final String ORDINAL = RowRules.ADDED_COLUMNS.getLast();

  /** Tags below this one are those of the protocol's own operations and outcomes. */
  static final int FIRST_TAG = 10;

  private static final int TAG_BYTES = 6;

  private Names() {}

  /**
   * Returns the number that identifies a request in the log, or a reply among the stored replies.
   * It changes with the columns, so that stored bytes are never read as other columns.
   */
  static long tag(Relation message) {
    return tag(message, Map.of());
  }

  /** Returns the tag of a message, some of whose columns have these declared types. */
  static long tag(Relation message, Map<String, DeclaredType> declared) {
    String signature =
        message.columns().stream()
            .map(column ->
                column.name()
                    + ": "
                    + declared.getOrDefault(column.name(), DeclaredType.of(column.type())))
            .collect(Collectors.joining(", ", message.name() + "(", ")"));
    return FIRST_TAG + Long.parseLong(Sha256.hex(signature, TAG_BYTES), 16);
  }

  /** Returns the name of a relation that has a role for one of the author's relations. */
  static String of(String role, String relation) {
    return PREFIX + role + "::" + relation;
  }
}
