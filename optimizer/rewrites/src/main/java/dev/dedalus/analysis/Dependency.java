package dev.dedalus.analysis;

import dev.dedalus.placement.Computation;
import dev.dedalus.placement.ComputationText;
import dev.dedalus.semantics.Relation;

/**
 * A functional dependency: in every fact of a relation, one column is a known function of other
 * columns. An example is {@code bucket: h = hash(k)}.
 *
 * @param column the index of the dependent column, from 0
 * @param by the function, whose inputs are the relation's columns
 */
public record Dependency(int column, Computation by) {
  /** Prints the dependency, as in {@code h = hash(k)}. */
  public String text(Relation relation) {
    return ComputationText.print(new Computation.Input(column), relation)
        + " = "
        + ComputationText.print(by, relation);
  }
}
