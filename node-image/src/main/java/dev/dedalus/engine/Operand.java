package dev.dedalus.engine;

import dev.dedalus.value.Type;
import java.util.Collection;
import java.util.List;

/** A value in generated code: where its leaves are. */
record Operand(Type type, List<Piece> pieces) {
  Operand {
    pieces = List.copyOf(pieces);
  }

  /** Where a leaf is. */
  sealed interface Piece {
    /** In a local variable. */
    record Local(int number) implements Piece {}

    /** It is known. */
    record Fixed(long value) implements Piece {}
  }

  /** Part of a tuple. */
  Operand element(Type element, int first) {
    return new Operand(element, pieces.subList(first, first + Leaf.of(element).size()));
  }

  /** The leaves of values, one after the other. */
  static List<Piece> pieces(Collection<Operand> values) {
    return values.stream().flatMap(value -> value.pieces().stream()).toList();
  }
}
