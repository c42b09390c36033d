package dev.dedalus.semantics;

import java.util.Set;

/**
 * The names of the relations that the checker generates when it desugars registers, {@code new} and
 * messages with rows. Each name is that of a declared relation with a suffix that begins with
 * {@link #MARK}, so it cannot collide with a name in a program.
 */
public final class GeneratedNames {
  /** Begins the suffix of a generated name. No identifier in a program contains it. */
  public static final String MARK = "'";

  /** Suffix for the rows that were present in the previous tick, or when the node started. */
  public static final String SEEN = "'seen";

  /** Suffix for the rows of the messages that have arrived on a channel. */
  public static final String ROWS = "'rows";

  /** Suffix for the rows that rules add to outgoing messages. */
  public static final String ROW = "'row";

  /** Suffix for the outgoing messages that rules send without rows. */
  public static final String HEAD = "'head";

  /** Follows the name of a table, for the rows that it retains for a filter at a joint gate. */
  public static final String KEPT = "'kept";

  private static final String BEST = "'best";
  private static final String TOP = "'top";
  private static final String NEW = "'new";

  /**
   * Starts the name of the relation that unites the alternatives of an aggregate with {@code else}.
   */
  public static final String MATCHES = "self::matches::n";

  /** Starts the name of the rows that rules write to a table with a key. */
  public static final String WRITES = "self::write::";

  /** Starts the name of the keys whose rows rules replace or delete. */
  public static final String REMOVALS = "self::remove::";

  /** Starts the prefix of the files that a reliable channel includes, which ends with its name. */
  public static final String RELIABLE = "self::reliable::";

  private GeneratedNames() {}

  /** Returns the variable that stands for a member of a record. */
  public static String member(String record, String member) {
    return record + "::dot::" + member;
  }

  /** Returns a printed term or item with its members as the author wrote them. */
  public static String withMembers(String printed) {
    return printed.replace(member("", ""), ".");
  }

  /** The relation that a name stands for, as the program writes it. */
  public static String shown(String name) {
    int mark = name.indexOf(MARK);
    return mark < 0 ? name : name.substring(0, mark);
  }

  /** The relation of the rows that {@code new} finds. */
  public static String firstRows(String table) {
    return table + NEW;
  }

  /** The relation of the best value of each key of a register. */
  public static String best(String register) {
    return register + BEST;
  }

  /** The relation of what a register holds. */
  public static String top(String register) {
    return register + TOP;
  }

  /** Whether a relation is written in the program, or stands for one that is. */
  public static boolean isWritten(String name) {
    return !name.contains(MARK);
  }

  /** Whether a relation holds the rows of a channel's messages that have arrived. */
  static boolean takesApart(String name) {
    return name.endsWith(ROWS);
  }

  /**
   * Of a channel with rows, the relations from which its messages are put together: that of their
   * rows, and that of messages that are sent without any.
   */
  public static Set<String> piecesOfMessages(String channel) {
    return Set.of(channel + ROW, channel + HEAD);
  }
}
