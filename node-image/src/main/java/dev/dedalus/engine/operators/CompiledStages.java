package dev.dedalus.engine.operators;

/** The generated code of the stages that share one word of the {@link StageWorklist}. */
public abstract class CompiledStages {
  /** Runs those scheduled stages, in order, whose bits are set in the mask. */
  public abstract void run(long mask);
}
