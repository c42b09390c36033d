package dev.dedalus.frame;

import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;

/** The encoding of a relation's rows: the columns one after the other, nothing between them. */
public final class RowCodec {
  private final ValueCodec[] columns;
  private final NodeCodec nodes;

  /**
   * The encoding of rows of these types, for those who do not have the program.
   *
   * @param instances logical instances by component, in the order of the program
   */
  public RowCodec(List<Type> types, Map<String, Integer> instances) {
    this(types, new NodeCodec(instances));
  }

  /** The encoding of rows of these types. */
  public RowCodec(List<Type> types, NodeCodec nodes) {
    this.nodes = nodes;
    columns = types.stream().map(type -> ValueCodec.of(type, nodes)).toArray(ValueCodec[]::new);
  }

  /** Returns whether a value has the type of a column. */
  public boolean accepts(int column, Value value) {
    return columns[column].accepts(value);
  }

  /** Appends a row of the relation; its columns have the relation's types. */
  public void write(ByteBuf out, Row row) {
    for (int i = 0; i < columns.length; i++) {
      columns[i].write(out, row.get(i));
    }
  }

  /** A row as it travels. */
  public WireInput bytes(Row row) {
    ByteBuf out = Unpooled.buffer();
    write(out, row);
    return new WireInput(out.array(), out.arrayOffset(), out.arrayOffset() + out.writerIndex());
  }

  /** The same from bytes that have travelled. */
  public Row read(WireInput in) throws MalformedFrameException {
    ByteBuf rest = Unpooled.wrappedBuffer(in.array(), in.position(), in.left());
    Row row = read(rest);
    in.skip(rest.readerIndex());
    return row;
  }

  /**
   * Takes a row.
   *
   * @throws MalformedFrameException if the bytes are no row of the relation, or end too soon
   */
  public Row read(ByteBuf in) throws MalformedFrameException {
    if (columns.length == 0) {
      return Row.EMPTY;
    }
    Value[] values = new Value[columns.length];
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] = columns[i].read(in);
      }
    } catch (IndexOutOfBoundsException end) {
      throw new MalformedFrameException("a row is truncated");
    }
    return Row.wrap(values);
  }

  /**
   * Passes over some columns: they are checked as by {@link #read(ByteBuf)}, but no objects made.
   *
   * @param end the column before which to stop
   * @throws MalformedFrameException if the bytes are no such columns, or end too soon
   */
  public void pass(WireInput in, int from, int end) throws MalformedFrameException {
    try {
      for (int i = from; i < end; i++) {
        columns[i].pass(in);
      }
    } catch (IndexOutOfBoundsException tooSoon) {
      throw new MalformedFrameException("a row is truncated");
    }
  }

  /** Passes over a whole row; as {@link #pass(WireInput, int, int)}. */
  public void pass(WireInput in) throws MalformedFrameException {
    pass(in, 0, columns.length);
  }

  /**
   * Passes over a row, which is all that is left.
   *
   * @throws MalformedFrameException if the bytes are no row of the relation, or end too soon
   */
  public void check(WireInput in) throws MalformedFrameException {
    pass(in);
    if (in.left() > 0) {
      throw new MalformedFrameException("a row has " + in.left() + " extra bytes");
    }
  }

  /** Passes over some columns of a row that has been checked; as {@link #pass}. */
  public void skip(WireInput in, int from, int end) {
    try {
      for (int i = from; i < end; i++) {
        columns[i].skip(in);
      }
    } catch (IndexOutOfBoundsException | MalformedFrameException wrong) {
      throw new IllegalStateException("a row was used before it was validated", wrong);
    }
  }

  /** The row, checked before, that begins what is left; the input stays where it is. */
  public Row row(WireInput in) {
    try {
      return read(Unpooled.wrappedBuffer(in.array(), in.position(), in.left()));
    } catch (MalformedFrameException wrong) {
      throw new IllegalStateException("a row was used before it was validated", wrong);
    }
  }

  /** Returns the encoding of values of the type {@code node}. */
  public NodeCodec nodes() {
    return nodes;
  }

  /** How many columns a row has. */
  public int arity() {
    return columns.length;
  }
}
