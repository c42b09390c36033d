package dev.dedalus.engine.operators;

/**
 * The entry points of the class that is generated for the rules of a node, other than the transient
 * ones, which are {@link CompiledStages}. The generator overrides these methods by name.
 */
public abstract class CompiledRuleSet {
  /** Returns the smallest rule set that has all incremental rules that read a store. */
  public CompiledRuleSet readersOf(int store) {
    return this;
  }

  /** Runs the incremental rules that read a store, for an insertion (1) or a deletion (-1). */
  public abstract void runIncremental(int store, int row, int sign);

  /** Runs a rule that has no positive literal that can change. */
  public abstract void runConstant(int rule);

  /** Runs a recursive rule on one row of its first literal. */
  public abstract void runRecursive(int rule, int row);

  /** Computes the current cogroup of the plan with the given number. */
  public abstract void runCogroup(int plan);
}
