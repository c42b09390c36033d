package dev.dedalus.engine.storage;

import dev.dedalus.function.GenericFunction;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.function.SetInsertion;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BoolValue;
import dev.dedalus.value.Value.BytesValue;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.IntValue;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.value.Value.SetValue;
import dev.dedalus.value.Value.StringValue;
import dev.dedalus.value.Value.TupleValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Converts between boxed values and the leaves of a row. */
public final class LeafCodec {
  /** The capacity that a reusable encoding buffer retains from one row to the next. */
  public static final int BUFFER_BYTES_RETAINED = 64 * 1024;

  /** The type of the constant {@code {}}, which does not say what it could contain. */
  public static final Type EMPTY_SET = new Type.SetOf(new Type.Tuple(List.of()));

  private final NodeDictionary nodes;
  private final BlobPool blobs;

  public LeafCodec(NodeDictionary nodes, BlobPool blobs) {
    this.nodes = nodes;
    this.blobs = blobs;
  }

  /** Returns the pool that blob handles refer to. */
  public BlobPool blobs() {
    return blobs;
  }

  /** Returns the encoding of nodes. */
  public NodeDictionary nodes() {
    return nodes;
  }

  /** Returns the leaves of a value, and retains its blobs for the lifetime of the node. */
  public long[] constant(Value value) {
    RowLayout type = RowLayout.of(List.of(typeOf(value)));
    long[] leaves = new long[type.width()];
    write(value, leaves, 0);
    for (int leaf : type.handles()) {
      blobs.retain((int) leaves[leaf]);
    }
    return leaves;
  }

  /** Writes a row's columns one after the other. */
  public void write(Row row, long[] out) {
    write(row, out, 0);
  }

  /** Writes a row's columns one after the other, starting at an offset. */
  void write(Row row, long[] out, int from) {
    int at = from;
    for (int i = 0; i < row.arity(); i++) {
      at = write(row.get(i), out, at);
    }
  }

  /**
   * Writes a value's leaves.
   *
   * @return the offset after them
   */
  public int write(Value value, long[] out, int at) {
    switch (value) {
      case IntValue(long number) -> out[at] = number;
      case BoolValue(boolean truth) -> out[at] = truth ? 1 : 0;
      case StringValue(String text) ->
          out[at] = blobs.intern(text.getBytes(StandardCharsets.UTF_8));
      case BytesValue bytes -> out[at] = blobs.intern(bytes.array());
      case NodeValue node -> out[at] = nodes.of(node);
      case ClientValue(long high, long low) -> {
        out[at] = high;
        out[at + 1] = low;
        return at + 2;
      }
      case TupleValue(List<Value> elements) -> {
        int next = at;
        for (int i = 0; i < elements.size(); i++) {
          next = write(elements.get(i), out, next);
        }
        return next;
      }
      case SetValue(List<Value> elements) -> out[at] = set(elements);
    }
    return at + 1;
  }

  private int set(List<Value> elements) {
    if (elements.isEmpty()) {
      return BlobPool.EMPTY;
    }
    List<LeafColumn> type = LeafColumn.of(typeOf(elements.getFirst()));
    SetEncoding.Builder set = new SetEncoding.Builder(type, blobs);
    long[] leaves = new long[type.size()];
    for (Value element : elements) {
      write(element, leaves, 0);
      set.add(leaves, 0);
    }
    return set.handle();
  }

  /** Decodes the columns from {@code first} to before {@code end} of the row at an offset. */
  public Row row(RowLayout columns, int first, int end, long[] in, int at) {
    Value[] values = new Value[end - first];
    for (int i = 0; i < values.length; i++) {
      values[i] = read(columns.types().get(first + i), in, at + columns.offsets().get(first + i));
    }
    return Row.wrap(values);
  }

  /** The value of some leaves. */
  public Value read(Type type, long[] in, int at) {
    return switch (type) {
      case Type.Basic.INT -> new IntValue(in[at]);
      case Type.Basic.BOOL -> new BoolValue(in[at] != 0);
      case Type.Basic.STRING ->
          new StringValue(new String(blobs.bytes((int) in[at]), StandardCharsets.UTF_8));
      case Type.Basic.BYTES -> BytesValue.wrap(blobs.bytes((int) in[at]));
      case Type.Basic.NODE -> nodes.node(in[at]);
      case Type.Basic.CLIENT -> new ClientValue(in[at], in[at + 1]);
      case Type.Tuple(List<Type> elements) -> {
        List<Value> values = new ArrayList<>(elements.size());
        int next = at;
        for (Type element : elements) {
          values.add(read(element, in, next));
          next += LeafColumn.of(element).size();
        }
        yield new TupleValue(values);
      }
      case Type.SetOf(Type element) -> {
        List<Value> values = new ArrayList<>();
        SetEncoding.Cursor cursor = new SetEncoding.Cursor(element, blobs);
        cursor.open((int) in[at]);
        while (cursor.next()) {
          values.add(read(element, cursor.element, 0));
        }
        yield new SetValue(values);
      }
    };
  }

  /** Returns the type of two values that have the same type, except for {@link #EMPTY_SET}. */
  public static Type commonType(Type left, Type right) {
    if (left.equals(EMPTY_SET) || right.equals(EMPTY_SET)) {
      return left.equals(EMPTY_SET) ? right : left;
    }
    if (left instanceof Type.Tuple(var first) && right instanceof Type.Tuple(var second)) {
      return new Type.Tuple(
          IntStream.range(0, first.size())
              .mapToObj(i -> commonType(first.get(i), second.get(i)))
              .toList());
    }
    return left instanceof Type.SetOf(Type first) && right instanceof Type.SetOf(Type second)
        ? new Type.SetOf(commonType(first, second))
        : left;
  }

  /** Returns the result types of a call whose arguments can have the type {@link #EMPTY_SET}. */
  public static List<Type> results(ProgramFunction function, List<Type> arguments) {
    return function instanceof SetInsertion
        ? List.of(commonType(arguments.getFirst(), new Type.SetOf(arguments.getLast())))
        : GenericFunction.results(function, arguments);
  }

  /** Returns the type of a value, with {@link #EMPTY_SET} for each empty set. */
  public static Type typeOf(Value value) {
    return switch (value) {
      case IntValue _ -> Type.Basic.INT;
      case BoolValue _ -> Type.Basic.BOOL;
      case StringValue _ -> Type.Basic.STRING;
      case BytesValue _ -> Type.Basic.BYTES;
      case NodeValue _ -> Type.Basic.NODE;
      case ClientValue _ -> Type.Basic.CLIENT;
      case TupleValue(List<Value> elements) ->
          new Type.Tuple(elements.stream().map(LeafCodec::typeOf).toList());
      case SetValue(List<Value> elements) ->
          elements.stream()
              .map(LeafCodec::typeOf)
              .reduce(LeafCodec::commonType)
              .<Type>map(Type.SetOf::new)
              .orElse(EMPTY_SET);
    };
  }
}
