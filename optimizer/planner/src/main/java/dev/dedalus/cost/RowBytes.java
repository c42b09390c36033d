package dev.dedalus.cost;

import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Type;

/**
 * Estimates the size of messages from the types of their columns, because a simulation counts only
 * messages.
 *
 * @param payload the mean size of a column of type bytes or string
 */
record RowBytes(double payload) {
  private static final int NUMBER = 8;
  private static final int ADDRESS = 16;
  private static final int FLAG = 1;
  private static final int LENGTH = 4;

  /** Returns the size of a message of this relation. */
  double of(Relation relation) {
    return relation.columns().stream().mapToDouble(column -> of(column.type())).sum();
  }

  private double of(Type type) {
    return switch (type) {
      case Type.Basic basic ->
          switch (basic) {
            case INT -> NUMBER;
            case BOOL -> FLAG;
            case NODE, CLIENT -> ADDRESS;
            case STRING, BYTES -> LENGTH + payload;
          };
      case Type.Tuple tuple -> tuple.elements().stream().mapToDouble(this::of).sum();
      case Type.SetOf set -> LENGTH + of(set.element());
    };
  }
}
