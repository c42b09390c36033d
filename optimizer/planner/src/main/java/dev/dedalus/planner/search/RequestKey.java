package dev.dedalus.planner.search;

import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The partition keys that follow from a request's session and id. They differ in how well they keep
 * the requests together that a client sends in one burst.
 */
enum RequestKey {
  /** The session and the id, which scatter a burst like any other key. */
  REQUEST(0),

  /** The session and a block of consecutive ids. Even one session reaches all partitions. */
  BLOCK(0.1),

  /** The session alone, so each partition needs several sessions. */
  CLIENT(0.4);

  private static final int BLOCK_IDS = 64;

  private final double batchExponent;

  RequestKey(double batchExponent) {
    this.batchExponent = batchExponent;
  }

  /** Returns how much larger batches are than if each burst went to so many partitions. */
  double batchGain(double partitions) {
    return StrictMath.pow(partitions, batchExponent);
  }

  /** Returns this key for each request of a program that has the columns. */
  Map<String, Key> of(CheckedProgram program) {
    Map<String, Key> keys = new TreeMap<>();
    for (Request request : program.requests()) {
      List<Relation.Column> columns =
          Objects.requireNonNull(program.globals().get(request.relation())).columns();
      int id = columns.stream().map(Relation.Column::name).toList().indexOf("id");
      if (this == CLIENT || (id > 0 && columns.get(id).type() == Type.Basic.INT)) {
        keys.put(request.relation(), key(new Computation.Input(0), new Computation.Input(id)));
      }
    }
    return keys;
  }

  private Key key(Computation client, Computation id) {
    return new Key(
        switch (this) {
          case REQUEST -> List.of(client, id);
          case BLOCK ->
              List.of(
                  client,
                  new Computation.Arithmetic(
                      Term.Operator.DIVIDE, id, new Computation.Constant(Value.of(BLOCK_IDS))));
          case CLIENT -> List.of(client);
        });
  }

  /** Whether the client alone selects the partition of some arrival. */
  static boolean isByClient(Placement placement, Part part) {
    return part.distribution() instanceof Distribution.ByKey(var keys)
        && keys.entrySet().stream()
            .anyMatch(keyed -> {
              Relation relation =
                  placement.relation(part.component(), keyed.getKey()).orElseThrow();
              return relation.isArrival() && like(keyed.getValue(), relation) == CLIENT;
            });
  }

  private static boolean dependsOnlyOnClients(Computation term, Relation relation) {
    return typeOf(term, relation)
        .map(type -> type == Type.Basic.CLIENT)
        .orElseGet(() ->
            term.operands().stream().allMatch(operand -> dependsOnlyOnClients(operand, relation)));
  }

  /** The type of a column, or of an element of a column. */
  private static Optional<Type> typeOf(Computation term, Relation relation) {
    return switch (term) {
      case Computation.Input(int column) -> Optional.of(relation.columns().get(column).type());
      case Computation.Element(var of, int index) ->
          typeOf(of, relation)
              .map(type -> type instanceof Type.Tuple tuple ? tuple.elements().get(index) : type);
      default -> Optional.empty();
    };
  }

  /** Returns the kind that treats bursts like a key of a relation does. */
  static RequestKey like(Key key, Relation relation) {
    List<Computation> terms = key.terms();
    if (!terms.isEmpty() && terms.stream().allMatch(term -> dependsOnlyOnClients(term, relation))) {
      return CLIENT;
    }
    if (terms.isEmpty()
        || !(terms.getFirst() instanceof Computation.Input(int first))
        || relation.columns().get(first).type() != Type.Basic.CLIENT) {
      return REQUEST;
    }

    return terms.getLast() instanceof Computation.Arithmetic block
            && key.equals(BLOCK.key(terms.getFirst(), block.left()))
        ? BLOCK
        : REQUEST;
  }
}
