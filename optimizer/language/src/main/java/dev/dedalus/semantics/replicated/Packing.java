package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.NO_BYTES;
import static dev.dedalus.semantics.replicated.Trees.compare;
import static dev.dedalus.semantics.replicated.Trees.constant;
import static dev.dedalus.semantics.replicated.Trees.tuple;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * Converts between some columns and their canonical bytes. It declares the functions that it uses.
 */
final class Packing {

  private static final Relation.Column PACKED = new Relation.Column("b", Type.Basic.BYTES);
  private static final Relation.Column SIZE = new Relation.Column("n", Type.Basic.INT);

  private final GeneratedRules out;
  private final String name;
  private final List<Type> types;

  Packing(String name, List<Relation.Column> columns, GeneratedRules out) {
    this.out = out;
    this.name = name;
    this.types = columns.stream().map(Relation.Column::type).toList();
  }

  /** Returns an expression for the bytes. */
  Term pack(List<Term> values) {
    return types.isEmpty() ? NO_BYTES : call("pack", unpacked(), PACKED, tuple(values));
  }

  /** Returns the items that bind variables to the values in some bytes. */
  List<BodyItem> unpack(List<Term> variables, Term bytes) {
    return types.isEmpty()
        ? List.of()
        : List.of(
            new BodyItem.Binding(
                tuple(variables), call("unpack", PACKED, unpacked(), bytes), Span.NONE));
  }

  /** Returns an expression for the number of bytes. There must be a column. */
  Term size(List<Term> values) {
    return call("byte_size", unpacked(), SIZE, tuple(values));
  }

  /** Returns an expression for the hash of the bytes. There must be a column. */
  Term hash(List<Term> values) {
    return call("hash", unpacked(), SIZE, tuple(values));
  }

  /** Returns an expression for the slot of the only column. */
  Term slot(Term key) {
    return call("slot", unpacked(), SIZE, key);
  }

  /** Returns the items that hold if the values have at most so many bytes. */
  List<BodyItem> fits(List<Term> values, int bytesMax) {
    return isUnbounded()
        ? List.of(
            compare(size(values), BodyItem.Comparator.LESS_OR_EQUAL, constant(Value.of(bytesMax))))
        : List.of();
  }

  /** Returns the opposite of {@link #fits}, or empty if values of these types are always small. */
  Optional<BodyItem> exceeds(List<Term> values, int bytesMax) {
    return isUnbounded()
        ? Optional.of(
            compare(size(values), BodyItem.Comparator.GREATER, constant(Value.of(bytesMax))))
        : Optional.empty();
  }

  private boolean isUnbounded() {
    return types.stream().anyMatch(Packing::isUnbounded);
  }

  private static boolean isUnbounded(Type type) {
    return switch (type) {
      case Type.Basic basic -> basic == Type.Basic.STRING || basic == Type.Basic.BYTES;
      case Type.Tuple tuple -> tuple.elements().stream().anyMatch(Packing::isUnbounded);
      case Type.SetOf _ -> true;
    };
  }

  private Relation.Column unpacked() {
    return new Relation.Column("v", types.size() == 1 ? types.getFirst() : new Type.Tuple(types));
  }

  private Term call(String function, Relation.Column from, Relation.Column to, Term argument) {
    String qualified = "self::" + name + "::" + function;
    out.function(qualified, List.of(from), List.of(to));
    return new Term.Call(qualified, List.of(argument), Span.NONE);
  }
}
