package dev.dedalus.engine.operators;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stage of a transient rule, which runs when the relation of its first literal has rows. Many
 * rules also join a relation that is nearly always empty, such as the skipped commands of Raft.
 * Such a rule is <em>suspended</em>: it is not scheduled until that relation gets a row.
 */
public final class RuleStage implements Runnable {
  /** The joined relations are checked in the first two of every so many runs. A power of two. */
  private static final int CHECK_INTERVAL = 64;

  private final CompiledRuleSet code;
  private final int rule;
  private final int stage;
  private final TransientRelation first;
  private final Guard[] guards;
  private int runs;
  private @Nullable RuleStage nextSuspended;

  /** A relation without whose rows a rule derives nothing. It is complete before the rule runs. */
  abstract static class Guard {
    /** The suspended rules form a linked list, because each waits for only one relation. */
    private @Nullable RuleStage suspended;

    abstract int size();

    /** Must be called when the relation gets its first row. */
    final void resumeRules() {
      while (suspended != null) {
        RuleStage resumed = suspended;
        suspended = resumed.nextSuspended;
        resumed.runs = 0;
        resumed.first.addReader(resumed.stage);
      }
    }
  }

  RuleStage(CompiledRuleSet.Entry entry, int stage, TransientRelation first, List<Guard> guards) {
    this.code = entry.code();
    this.rule = entry.rule();
    this.stage = stage;
    this.first = first;
    this.guards = guards.toArray(Guard[]::new);
  }

  @Override
  public void run() {
    if ((runs++ & (CHECK_INTERVAL - 1)) > 1 || !trySuspend()) {
      code.runTransient(rule);
    }
  }

  private boolean trySuspend() {
    for (Guard guard : guards) {
      if (guard.size() == 0) {
        first.removeReader(stage);
        nextSuspended = guard.suspended;
        guard.suspended = this;
        return true;
      }
    }
    return false;
  }
}
