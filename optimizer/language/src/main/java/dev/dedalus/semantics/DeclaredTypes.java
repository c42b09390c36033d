package dev.dedalus.semantics;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Resolves the names of types, and keeps their records, lists and optional values. */
public final class DeclaredTypes {
  /** The limit of the number of types within a type. */
  public static final int PARTS_MAX = 256;

  /** Stands for a type that is not known, or has an error. The checker reports such errors. */
  public static final DeclaredType UNKNOWN = DeclaredType.of(Type.Basic.BYTES);

  private final Map<String, DeclaredType> named = new HashMap<>();

  /** Reads the {@code type} statements among the top-level declarations of a program. */
  public DeclaredTypes(List<Declaration> declarations) {
    for (Type.Basic basic : Type.Basic.values()) {
      named.put(basic.toString(), DeclaredType.of(basic));
    }
    for (Declaration declaration : declarations) {
      if (declaration instanceof Declaration.TypeAlias alias) {
        named.putIfAbsent(alias.name(), of(alias.type()));
      }
    }
  }

  /** Returns the type that a name denotes. */
  public DeclaredType of(TypeName name) {
    return bounded(
        switch (name) {
          case TypeName.Simple simple -> named.getOrDefault(simple.name(), UNKNOWN);
          case TypeName.Tuple tuple ->
              DeclaredType.tuple(tuple.elements().stream().map(this::of).toList());
          case TypeName.SetOf set ->
              DeclaredType.collection(DeclaredType.Kind.SET, of(set.element()));
          case TypeName.ListOf list ->
              DeclaredType.collection(DeclaredType.Kind.LIST, of(list.element()));
          case TypeName.OptionalOf optional ->
              DeclaredType.collection(DeclaredType.Kind.OPTIONAL, of(optional.element()));
          case TypeName.RecordOf(var members, _) ->
              DeclaredType.record(
                  members.stream().map(Declaration.Column::name).toList(), of(members));
        });
  }

  /** Returns the types of some columns. */
  public List<DeclaredType> of(List<Declaration.Column> columns) {
    return columns.stream().map(column -> of(column.type())).toList();
  }

  /**
   * Returns the types that are not {@linkplain DeclaredType#isPlain plain}, by the names of their
   * columns.
   */
  public SortedMap<String, DeclaredType> structured(List<Declaration.Column> columns) {
    SortedMap<String, DeclaredType> types = new TreeMap<>();
    columns.forEach(column -> types.put(column.name(), of(column.type())));
    types.values().removeIf(DeclaredType::isPlain);
    return types;
  }

  /** Returns a type, or {@link #UNKNOWN} if it is too large. */
  public static DeclaredType bounded(DeclaredType type) {
    return parts(type) > PARTS_MAX ? UNKNOWN : type;
  }

  private static int parts(DeclaredType type) {
    int parts = 1;
    for (DeclaredType part : type.parts()) {
      parts += parts(part);
    }
    return parts;
  }
}
