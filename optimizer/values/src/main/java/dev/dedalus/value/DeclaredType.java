package dev.dedalus.value;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A type as a program declares it, which can have records, lists and optional values. Their values
 * are stored and sent as tuples and sets. {@code toString} prints the type as the language writes
 * it.
 *
 * @param stored the type of the values
 * @param names those of a record's members
 * @param parts the types of the members or the elements
 */
public record DeclaredType(Kind kind, Type stored, List<String> names, List<DeclaredType> parts) {
  /** The outermost construct of a type. */
  public enum Kind {
    BASIC,
    TUPLE,
    SET,
    /** A tuple of the members in their declared order, or the only member. */
    RECORD,
    /** A set with at most one element. */
    OPTIONAL,
    /** A set of pairs: the position, from 0, and the element. */
    LIST
  }

  public DeclaredType {
    names = List.copyOf(names);
    parts = List.copyOf(parts);
  }

  /** Returns a type that is declared as it is stored. */
  public static DeclaredType of(Type type) {
    if (type instanceof Type.Tuple tuple) {
      return tuple(tuple.elements().stream().map(DeclaredType::of).toList());
    }
    return type instanceof Type.SetOf set
        ? collection(Kind.SET, of(set.element()))
        : new DeclaredType(Kind.BASIC, type, List.of(), List.of());
  }

  /** Returns the type of tuples. */
  public static DeclaredType tuple(List<DeclaredType> elements) {
    return new DeclaredType(Kind.TUPLE, storedTogether(elements), List.of(), elements);
  }

  /** Returns the type of records. */
  public static DeclaredType record(List<String> names, List<DeclaredType> members) {
    return new DeclaredType(Kind.RECORD, storedTogether(members), names, members);
  }

  /** Returns the type of sets, lists or optional values. */
  public static DeclaredType collection(Kind kind, DeclaredType element) {
    Type each =
        kind == Kind.LIST
            ? new Type.Tuple(List.of(Type.Basic.INT, element.stored))
            : element.stored;
    return new DeclaredType(kind, new Type.SetOf(each), List.of(), List.of(element));
  }

  private static Type storedTogether(List<DeclaredType> parts) {
    return parts.size() == 1
        ? parts.get(0).stored
        : new Type.Tuple(parts.stream().map(DeclaredType::stored).toList());
  }

  /** Whether it is a set, a list or an optional value. */
  public boolean isCollection() {
    return kind == Kind.SET || kind == Kind.LIST || kind == Kind.OPTIONAL;
  }

  /** Whether it contains no record, list or optional value. */
  public boolean isPlain() {
    return kind == Kind.BASIC
        || ((kind == Kind.TUPLE || kind == Kind.SET)
            && parts.stream().allMatch(DeclaredType::isPlain));
  }

  /** Returns the type of the member or the element at a position. */
  public DeclaredType part(int position) {
    return parts.get(isCollection() ? 0 : position);
  }

  /** Returns the members or the elements of a value, in order. The type must not be basic. */
  public List<Value> split(Value value) {
    if (!isCollection()) {
      return parts.size() == 1 ? List.of(value) : ((Value.TupleValue) value).elements();
    }
    List<Value> elements = ((Value.SetValue) value).elements();
    return kind == Kind.LIST
        ? elements.stream().map(pair -> ((Value.TupleValue) pair).elements().get(1)).toList()
        : elements;
  }

  /** Returns the value with these members or elements. This is the inverse of {@link #split}. */
  public Value join(List<Value> values) {
    if (!isCollection()) {
      return parts.size() == 1 ? values.get(0) : new Value.TupleValue(values);
    }
    return new Value.SetValue(
        kind == Kind.LIST
            ? IntStream.range(0, values.size())
                .<Value>mapToObj(i -> new Value.TupleValue(List.of(Value.of(i), values.get(i))))
                .toList()
            : values);
  }

  /**
   * Makes a value of the stored type valid: renumbers its lists, and keeps one element of each
   * optional value.
   */
  public Value normalized(Value value) {
    if (isPlain()) {
      return value;
    }
    List<Value> values = new ArrayList<>();
    for (Value part : split(value)) {
      if (kind != Kind.OPTIONAL || values.isEmpty()) {
        values.add(part(values.size()).normalized(part));
      }
    }
    return join(values);
  }

  /** Whether a value of the stored type is valid. */
  public boolean accepts(Value value) {
    return normalized(value).equals(value);
  }

  @Override
  public String toString() {
    return switch (kind) {
      case BASIC -> stored.toString();
      case TUPLE ->
          parts.stream().map(DeclaredType::toString).collect(Collectors.joining(", ", "(", ")"));
      case SET -> "set<" + part(0) + ">";
      case LIST -> "list<" + part(0) + ">";
      case OPTIONAL -> part(0) + "?";
      case RECORD ->
          IntStream.range(0, parts.size())
              .mapToObj(i -> names.get(i) + ": " + part(i))
              .collect(Collectors.joining(", ", "{", "}"));
    };
  }
}
