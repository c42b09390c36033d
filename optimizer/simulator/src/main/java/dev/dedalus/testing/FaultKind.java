package dev.dedalus.testing;

/** The kinds of faults that a search injects. */
public enum FaultKind {
  CRASH("crashes", "crashes"),
  PAUSE("pauses", "pauses"),
  LOST_MESSAGE("lostMessages", "lost messages"),
  DELAYED_MESSAGE("delayedMessages", "delayed messages"),
  ONE_WAY_PARTITION("oneWayPartitions", "one-way partitions"),
  TWO_WAY_PARTITION("twoWayPartitions", "two-way partitions"),
  EARLY_TIMER("earlyTimers", "early timers"),
  LOST_DISK("lostDisks", "lost disks"),
  STAYED_DOWN("nodesLeftDown", "nodes left down"),
  SPLIT("splits", "splits"),
  CLOCK_JUMP("clockJumps", "clock jumps"),
  REPEATED_MESSAGE("repeatedMessages", "repeated messages"),
  STOP("announcedStops", "announced stops"),
  BUDGET("changedBudgets", "changed budgets");

  private final String key;
  private final String plural;

  FaultKind(String key, String plural) {
    this.key = key;
    this.plural = plural;
  }

  /** Returns the name in JSON. */
  public String key() {
    return key;
  }

  /** Returns the name in text. */
  public String plural() {
    return plural;
  }
}
