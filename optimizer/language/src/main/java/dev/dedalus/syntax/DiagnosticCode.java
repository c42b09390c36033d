package dev.dedalus.syntax;

/**
 * All diagnostics on one page; each has a page of its own under docs/errors/. Codes never change
 * their meaning; DED-0002 and DED-0915 had one once and get no other.
 */
public enum DiagnosticCode {
  SYNTAX("DED-0001", Severity.ERROR, "syntax error"),
  TOO_LARGE("DED-0003", Severity.ERROR, "size limit exceeded"),
  TOO_DEEP("DED-0004", Severity.ERROR, "nesting too deep"),
  MISPLACED_STATEMENT("DED-0005", Severity.ERROR, "misplaced statement"),
  INCLUDE_CYCLE("DED-0006", Severity.ERROR, "include cycle"),
  REMOVED_FORM("DED-0007", Severity.ERROR, "removed form of the language"),

  UNKNOWN_RELATION("DED-0101", Severity.ERROR, "unknown relation"),
  UNKNOWN_COMPONENT("DED-0102", Severity.ERROR, "unknown component"),
  UNKNOWN_FUNCTION("DED-0103", Severity.ERROR, "unknown function"),
  UNKNOWN_PARAMETER("DED-0104", Severity.ERROR, "unknown parameter or constant"),
  UNKNOWN_TYPE("DED-0105", Severity.ERROR, "unknown type"),
  DUPLICATE("DED-0106", Severity.ERROR, "duplicate declaration"),
  SHADOWED("DED-0107", Severity.ERROR, "name conflicts with a global name"),
  ARITY("DED-0108", Severity.ERROR, "wrong number of columns"),
  UNKNOWN_FILE("DED-0109", Severity.ERROR, "included file not found"),

  UNKNOWN_COLUMN("DED-0110", Severity.ERROR, "unknown or missing column or member"),
  MISSING_PARAMETER("DED-0201", Severity.ERROR, "missing parameter value"),
  OUT_OF_RANGE("DED-0202", Severity.ERROR, "value out of range"),
  NOT_CONSTANT("DED-0203", Severity.ERROR, "expression is not constant"),
  SURVIVES("DED-0204", Severity.ERROR, "fault tolerance exceeds the number of instances"),
  CONSTANT_OVERFLOW("DED-0205", Severity.REFUSAL, "constant overflows"),
  SECRET_USE("DED-0206", Severity.ERROR, "secret parameter is not used as a key"),

  TYPE_MISMATCH("DED-0301", Severity.ERROR, "type mismatch"),
  UNKNOWN_COLUMN_TYPE("DED-0302", Severity.ERROR, "cannot infer column type"),
  ENDLESS_TYPE("DED-0303", Severity.ERROR, "recursive type"),
  FUNCTION_MISMATCH(
      "DED-0304", Severity.ERROR, "function declaration does not match its implementation"),

  UNSAFE_VARIABLE("DED-0401", Severity.ERROR, "unbound variable"),
  MISPLACED_WILDCARD("DED-0402", Severity.ERROR, "wildcard where a value is required"),
  MISPLACED_AGGREGATE("DED-0403", Severity.ERROR, "misplaced aggregate"),

  COLLAPSED_VALUES("DED-0404", Severity.ERROR, "equal values count once in a service"),
  UNSTRATIFIABLE("DED-0501", Severity.ERROR, "cycle through negation or aggregation"),
  ENDLESS_CHANGE("DED-0502", Severity.ERROR, "non-terminating change across ticks"),

  MISSING_LOCATION("DED-0601", Severity.ERROR, "send without a destination"),
  LOCATION_TYPE("DED-0602", Severity.ERROR, "destination has the wrong type"),
  ACROSS_COMPONENTS("DED-0603", Severity.ERROR, "local rule used to send a message"),
  NOT_A_MESSAGE("DED-0604", Severity.ERROR, "send of a local relation"),
  WRITES_ARRIVAL("DED-0605", Severity.ERROR, "rule derives a request or timer"),
  WRITES_CONSTANT("DED-0606", Severity.ERROR, "rule derives a constant relation"),
  READS_REPLY("DED-0607", Severity.ERROR, "rule reads a reply"),
  CHANNEL_READERS("DED-0608", Severity.ERROR, "channel read by several components"),
  REPLY_NEVER_SENT("DED-0609", Severity.ERROR, "reply is never sent"),
  REQUEST_NEVER_READ("DED-0610", Severity.ERROR, "request is never read"),
  REQUEST_READERS("DED-0611", Severity.ERROR, "ambiguous request recipient"),
  REQUEST_TARGET("DED-0612", Severity.ERROR, "request target does not read the request"),
  MISSING_ID("DED-0613", Severity.ERROR, "request or reply has no id column"),
  REGISTER("DED-0614", Severity.ERROR, "invalid register declaration"),
  NOT_PERSISTENT("DED-0615", Severity.ERROR, "new or forget on a non-persistent relation"),
  NO_ROWS("DED-0616", Severity.ERROR, "message has no row columns"),
  TIMER_RELATION("DED-0617", Severity.ERROR, "timer waits for an unsuitable relation"),
  READINESS("DED-0618", Severity.ERROR, "invalid readiness relation"),
  REJECT_KIND("DED-0619", Severity.ERROR, "unknown kind of error reply"),
  TABLE_MERGE("DED-0620", Severity.ERROR, "table cannot be merged from peers"),

  SHARDING("DED-0621", Severity.ERROR, "invalid sharding declaration"),
  TABLE_ROLE("DED-0622", Severity.ERROR, "invalid log or durable declaration"),
  NOT_REPLICABLE("DED-0623", Severity.ERROR, "not allowed in a replicated component"),
  ONLY_REPLICATED("DED-0624", Severity.ERROR, "only allowed in a replicated component"),
  REQUEST_RANGE("DED-0625", Severity.ERROR, "invalid range of a request's column"),
  TABLE_MIGRATION("DED-0627", Severity.ERROR, "invalid rename, conversion or default"),
  KEYS_SHARE_STATE("DED-0628", Severity.ERROR, "keys of a replicated component share state"),
  NOT_MERGEABLE("DED-0629", Severity.ERROR, "replies of several shards cannot be merged"),
  RELIABLE_CHANNEL("DED-0630", Severity.ERROR, "invalid reliable channel"),
  KEYED_WRITE("DED-0631", Severity.ERROR, "invalid change of a table with a key"),
  TEST_OUTCOME("DED-1101", Severity.ERROR, "test cannot fail"),
  FAULT_ORDER("DED-1102", Severity.ERROR, "fault events out of order"),
  TEST_STATEMENT("DED-1103", Severity.ERROR, "invalid property, model or client of a test"),
  SERVICE_TEST("DED-1104", Severity.ERROR, "not allowed in a test of a replicated service"),

  UNUSED_RELATION("DED-0901", Severity.WARNING, "unused relation"),
  REPEATED_SEND("DED-0902", Severity.WARNING, "send without a trigger"),
  MESSAGE_CYCLE("DED-0903", Severity.WARNING, "possible infinite message loop"),
  GROWING_RELATION("DED-0904", Severity.WARNING, "relation grows without bound"),
  COUNT_EQUALITY("DED-0905", Severity.REFUSAL, "count compared with =="),
  CONSTANT_AS_VARIABLE("DED-0906", Severity.REFUSAL, "parameter or constant used as a variable"),
  KEYS_INTERACT("DED-0907", Severity.REFUSAL, "keys of a sharded program interact"),
  INVALID_ALLOW("DED-0908", Severity.WARNING, "code cannot be silenced"),
  NOT_KEPT("DED-0909", Severity.REFUSAL, "keeps list omits consensus state"),
  ARGUMENT_TYPE("DED-0910", Severity.WARNING, "function argument of the wrong type"),
  QUADRATIC_JOIN("DED-0911", Severity.WARNING, "quadratic join"),
  UNBOUNDED_RANGE("DED-0912", Severity.WARNING, "range of unbounded size"),
  SINGLE_USE("DED-0913", Severity.REFUSAL, "variable occurs only in a negation"),
  DISTINCT_VALUES("DED-0914", Severity.REFUSAL, "equal values count once"),
  SILENCED_SEND("DED-0916", Severity.WARNING, "one rule silences another"),
  EQUAL_EFFECTS("DED-0917", Severity.REFUSAL, "equal effects of different rows happen once"),
  CLIENT_IDENTITY("DED-0918", Severity.REFUSAL, "stored client used as an identity"),
  VOLATILE_EFFECT("DED-0919", Severity.REFUSAL, "effect of a reliable message is not durable"),
  LOST_UPDATE("DED-0920", Severity.REFUSAL, "concurrent changes of a row can be lost");

  private final String code;
  private final Severity severity;
  private final String title;

  DiagnosticCode(String code, Severity severity, String title) {
    this.code = code;
    this.severity = severity;
    this.title = title;
  }

  /** {@code DED-0142}. */
  public String code() {
    return code;
  }

  /** Whether it stops the program. */
  public Severity severity() {
    return severity;
  }

  /**
   * Whether an {@code allow} comment can silence it. Keys that interact give wrong replies on
   * shards, and consensus state that is not kept loses writes. Neither is ever intended.
   */
  boolean canBeAllowed() {
    return severity != Severity.ERROR
        && this != KEYS_INTERACT
        && this != NOT_KEPT
        && this != CONSTANT_OVERFLOW
        && this != INVALID_ALLOW;
  }

  /** A few words, the title of its page. */
  public String title() {
    return title;
  }

  /** How bad it is. */
  public enum Severity {
    /** The program has no meaning, so nothing can run. */
    ERROR,
    /**
     * The program can run, but may give wrong results. Users see an error, except for a program
     * that already has stored data.
     */
    REFUSAL,
    WARNING
  }
}
