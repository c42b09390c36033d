package dev.dedalus.engine.storage;

import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.List;

/**
 * One 64-bit physical column of a row, called a leaf. A tuple is flattened into the leaves of its
 * elements, and a client id takes two leaves. Strings, bytes and sets are handles into the {@link
 * BlobPool}.
 *
 * @param type the set type for a set, and otherwise the basic type of the value
 */
public record LeafColumn(Kind kind, Type type) {
  /** How leaves are compared. */
  public enum Kind {
    /** An integer, a boolean or a node ({@link NodeDictionary}), compared as a signed number. */
    NUMBER,
    /** One half of a client id, compared as an unsigned number. */
    HALF_CLIENT,
    /** A string or bytes, compared byte by byte. */
    TEXT,
    /** A set, compared element by element. */
    SET
  }

  /** Whether the leaf is a handle into the {@link BlobPool}. */
  public boolean isHandle() {
    return kind == Kind.TEXT || kind == Kind.SET;
  }

  /** The leaves of a type. */
  public static List<LeafColumn> of(Type type) {
    return switch (type) {
      case Type.Basic.INT, Type.Basic.BOOL, Type.Basic.NODE ->
          List.of(new LeafColumn(Kind.NUMBER, type));
      case Type.Basic.STRING, Type.Basic.BYTES -> List.of(new LeafColumn(Kind.TEXT, type));
      case Type.Basic.CLIENT -> {
        LeafColumn half = new LeafColumn(Kind.HALF_CLIENT, type);
        yield List.of(half, half);
      }
      case Type.Tuple tuple -> of(tuple.elements());
      case Type.SetOf set -> List.of(new LeafColumn(Kind.SET, set));
    };
  }

  /** The leaves of several types, one after the other. */
  static List<LeafColumn> of(List<Type> types) {
    List<LeafColumn> leaves = new ArrayList<>();
    types.forEach(type -> leaves.addAll(of(type)));
    return leaves;
  }
}
