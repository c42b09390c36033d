package dev.dedalus.engine.storage;

import dev.dedalus.value.Type;
import java.util.List;

/**
 * The outermost constructor of a type, in a form that a fast {@code switch} can select on.
 *
 * @param elements the types of a tuple's elements, or the one of a set's
 * @param width the number of leaves of a value
 */
record ValueShape(Kind kind, List<Type> elements, int width) {
  enum Kind {
    INT,
    BOOL,
    STRING,
    BYTES,
    NODE,
    CLIENT,
    TUPLE,
    SET
  }

  static ValueShape of(Type type) {
    int width = LeafColumn.of(type).size();
    return switch (type) {
      case Type.Basic basic -> new ValueShape(Kind.valueOf(basic.name()), List.of(), width);
      case Type.Tuple(List<Type> elements) -> new ValueShape(Kind.TUPLE, elements, width);
      case Type.SetOf(Type element) -> new ValueShape(Kind.SET, List.of(element), width);
    };
  }
}
