package dev.dedalus.health;

import java.util.HashSet;
import java.util.Set;

/** Logs only the first warning for each key. It belongs to one thread. */
public final class FirstWarnings {
  /** Warnings with further keys are dropped. */
  private static final int KEYS_MAX = 1_024;

  private final Log log;
  private final Set<String> keys = new HashSet<>();

  public FirstWarnings(Log log) {
    this.log = log;
  }

  /** Logs the message, unless an earlier one had its key. */
  public void warn(String key, String message) {
    if (keys.size() < KEYS_MAX && keys.add(key)) {
      log.warn(message);
    }
  }
}
