package dev.dedalus.admin.health;

/** The environment variables that configure the log of a node or router. Values ignore case. */
public final class LogVariables {
  /** The lowest level that is written: {@code info}, {@code warn} or {@code error}. */
  public static final String LEVEL = "DEDALUS_LOG_LEVEL";

  /** {@code text} or {@code json}. */
  public static final String FORMAT = "DEDALUS_LOG_FORMAT";

  private LogVariables() {}
}
