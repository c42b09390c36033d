package dev.dedalus.frame;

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
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The flat encoding of the values of one type (docs/internals/peer-protocol.md). Reading past the
 * end of the buffer raises {@link IndexOutOfBoundsException}; {@link RowCodec} turns it into a
 * malformed frame.
 */
public sealed interface ValueCodec {
  /** Returns whether a value is of this type, so that {@link #write} can encode it. */
  boolean accepts(Value value);

  /** Appends a value of this type. */
  void write(ByteBuf out, Value value);

  /** Takes a value of this type. */
  Value read(ByteBuf in) throws MalformedFrameException;

  /** Passes over a value of this type, checked as {@link #read} checks it. */
  void pass(WireInput in) throws MalformedFrameException;

  /** Passes over a value that {@link #pass} has validated. */
  default void skip(WireInput in) throws MalformedFrameException {
    pass(in);
  }

  /**
   * Compares two encoded values that {@link #pass} has validated, in the order of {@link
   * Value#compareTo}. If they are equal, both inputs are positioned after them.
   */
  int compare(WireInput left, WireInput right) throws MalformedFrameException;

  /** The codec of a type. */
  static ValueCodec of(Type type, NodeCodec nodes) {
    if (type instanceof Type.Tuple tuple) {
      return new OfTuple(tuple.elements().stream().map(element -> of(element, nodes)).toList());
    }
    if (type instanceof Type.SetOf set) {
      return new OfSet(of(set.element(), nodes));
    }
    return switch ((Type.Basic) type) {
      case INT -> new OfInt();
      case BOOL -> new OfBool();
      case STRING -> new OfString();
      case BYTES -> new OfBytes();
      case NODE -> new OfNode(nodes);
      case CLIENT -> new OfClient();
    };
  }

  /** 8 bytes, little-endian. */
  record OfInt() implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof IntValue;
    }

    @Override
    public void write(ByteBuf out, Value value) {
      out.writeLongLE(((IntValue) value).value());
    }

    @Override
    public Value read(ByteBuf in) {
      return new IntValue(in.readLongLE());
    }

    @Override
    public void pass(WireInput in) {
      in.skip(Long.BYTES);
    }

    @Override
    public int compare(WireInput left, WireInput right) {
      return Long.compare(left.readLongLe(), right.readLongLe());
    }
  }

  /** One byte, 0 or 1. */
  record OfBool() implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof BoolValue;
    }

    @Override
    public void write(ByteBuf out, Value value) {
      out.writeBoolean(((BoolValue) value).value());
    }

    @Override
    public Value read(ByteBuf in) throws MalformedFrameException {
      return new BoolValue(check(in.readUnsignedByte()));
    }

    @Override
    public void pass(WireInput in) throws MalformedFrameException {
      check(in.readUnsignedByte());
    }

    @Override
    public int compare(WireInput left, WireInput right) {
      return Integer.compare(left.readUnsignedByte(), right.readUnsignedByte());
    }

    private static boolean check(int read) throws MalformedFrameException {
      if (read > 1) {
        throw new MalformedFrameException("a bool must be 0 or 1, not " + read);
      }
      return read == 1;
    }
  }

  /** Length in bytes (4 bytes), then UTF-8. */
  record OfString() implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof StringValue(String text) && isUnicode(text);
    }

    /** UTF-8 has no encoding for half a surrogate pair, which would arrive as a question mark. */
    private static boolean isUnicode(String text) {
      for (int i = 0; i < text.length(); i++) {
        if (Character.isSurrogate(text.charAt(i))
            && Character.isBmpCodePoint(text.codePointAt(i++))) {
          return false;
        }
      }
      return true;
    }

    @Override
    public void write(ByteBuf out, Value value) {
      byte[] text = ((StringValue) value).value().getBytes(StandardCharsets.UTF_8);
      out.writeIntLE(text.length);
      out.writeBytes(text);
    }

    @Override
    public Value read(ByteBuf in) throws MalformedFrameException {
      int length = length(in);
      check(in, in.readerIndex(), length);
      return new StringValue(in.readCharSequence(length, StandardCharsets.UTF_8).toString());
    }

    @Override
    public void pass(WireInput in) throws MalformedFrameException {
      int length = length(in);
      int start = in.position();
      in.skip(length);
      if (!isAscii(in.array(), start, length)) {
        check(Unpooled.wrappedBuffer(in.array(), start, length), 0, length);
      }
    }

    @Override
    public void skip(WireInput in) {
      in.skip(in.readIntLe());
    }

    @Override
    public int compare(WireInput left, WireInput right) throws MalformedFrameException {
      return compareBytes(left, right);
    }

    private static void check(ByteBuf in, int start, int length) throws MalformedFrameException {
      if (!ByteBufUtil.isText(in, start, length, StandardCharsets.UTF_8)) {
        throw new MalformedFrameException("a string is not valid UTF-8");
      }
    }

    private static boolean isAscii(byte[] bytes, int from, int length) {
      int all = 0;
      for (int i = from; i < from + length; i++) {
        all |= bytes[i];
      }
      return all >= 0;
    }
  }

  /** Length in bytes (4 bytes), then the bytes. */
  record OfBytes() implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof BytesValue;
    }

    @Override
    public void write(ByteBuf out, Value value) {
      byte[] bytes = ((BytesValue) value).array();
      out.writeIntLE(bytes.length);
      out.writeBytes(bytes);
    }

    @Override
    public Value read(ByteBuf in) throws MalformedFrameException {
      byte[] bytes = new byte[length(in)];
      in.readBytes(bytes);
      return BytesValue.wrap(bytes);
    }

    @Override
    public void pass(WireInput in) throws MalformedFrameException {
      in.skip(length(in));
    }

    @Override
    public int compare(WireInput left, WireInput right) throws MalformedFrameException {
      return compareBytes(left, right);
    }
  }

  /** Component and ordinal. */
  record OfNode(NodeCodec nodes) implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof NodeValue node && nodes.exists(node);
    }

    @Override
    public void write(ByteBuf out, Value value) {
      nodes.write(out, (NodeValue) value);
    }

    @Override
    public Value read(ByteBuf in) throws MalformedFrameException {
      return nodes.read(in);
    }

    @Override
    public void pass(WireInput in) throws MalformedFrameException {
      var _ = node(in);
    }

    @Override
    public int compare(WireInput left, WireInput right) throws MalformedFrameException {
      return node(left).compareTo(node(right));
    }

    private NodeValue node(WireInput in) throws MalformedFrameException {
      return nodes.node(in.readUnsignedShortLe(), in.readIntLe());
    }
  }

  /** The session's 16 bytes, most significant first. */
  record OfClient() implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof ClientValue;
    }

    @Override
    public void write(ByteBuf out, Value value) {
      ClientValue client = (ClientValue) value;
      out.writeLong(client.high());
      out.writeLong(client.low());
    }

    @Override
    public ClientValue read(ByteBuf in) {
      return new ClientValue(in.readLong(), in.readLong());
    }

    @Override
    public void pass(WireInput in) {
      in.skip(2 * Long.BYTES);
    }

    @Override
    public int compare(WireInput left, WireInput right) {
      int high = Long.compareUnsigned(left.readLong(), right.readLong());
      return high != 0 ? high : Long.compareUnsigned(left.readLong(), right.readLong());
    }
  }

  /** The elements one after the other. */
  record OfTuple(List<ValueCodec> elements) implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof TupleValue tuple
          && tuple.elements().size() == elements.size()
          && IntStream.range(0, elements.size())
              .allMatch(i -> elements.get(i).accepts(tuple.elements().get(i)));
    }

    @Override
    public void write(ByteBuf out, Value value) {
      List<Value> values = ((TupleValue) value).elements();
      for (int i = 0; i < elements.size(); i++) {
        elements.get(i).write(out, values.get(i));
      }
    }

    @Override
    public Value read(ByteBuf in) throws MalformedFrameException {
      List<Value> values = new ArrayList<>(elements.size());
      for (ValueCodec element : elements) {
        values.add(element.read(in));
      }
      return new TupleValue(values);
    }

    @Override
    public void pass(WireInput in) throws MalformedFrameException {
      for (int i = 0; i < elements.size(); i++) {
        elements.get(i).pass(in);
      }
    }

    @Override
    public int compare(WireInput left, WireInput right) throws MalformedFrameException {
      int order = 0;
      for (int i = 0; order == 0 && i < elements.size(); i++) {
        order = elements.get(i).compare(left, right);
      }
      return order;
    }
  }

  /** The number of elements (4 bytes), then the elements, in canonical order, each once. */
  record OfSet(ValueCodec element) implements ValueCodec {
    @Override
    public boolean accepts(Value value) {
      return value instanceof SetValue set && set.elements().stream().allMatch(element::accepts);
    }

    @Override
    public void write(ByteBuf out, Value value) {
      List<Value> values = ((SetValue) value).elements();
      out.writeIntLE(values.size());
      for (Value each : values) {
        element.write(out, each);
      }
    }

    @Override
    public Value read(ByteBuf in) throws MalformedFrameException {
      int count = length(in);
      List<Value> values = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        Value next = element.read(in);
        if (i > 0 && values.get(i - 1).compareTo(next) >= 0) {
          throw unordered();
        }
        values.add(next);
      }
      return new SetValue(values);
    }

    @Override
    public void pass(WireInput in) throws MalformedFrameException {
      int count = length(in);
      WireInput previous = new WireInput(in.array(), 0, 0);
      WireInput current = new WireInput(in.array(), 0, 0);
      for (int i = 0; i < count; i++) {
        int start = in.position();
        element.pass(in);
        current.between(start, in.position());
        if (i > 0 && element.compare(previous, current) >= 0) {
          throw unordered();
        }
        previous.between(start, in.position());
      }
    }

    @Override
    public int compare(WireInput left, WireInput right) throws MalformedFrameException {
      int leftCount = length(left);
      int rightCount = length(right);
      int order = 0;
      for (int i = 0; order == 0 && i < Math.min(leftCount, rightCount); i++) {
        order = element.compare(left, right);
      }
      return order != 0 ? order : Integer.compare(leftCount, rightCount);
    }

    private static MalformedFrameException unordered() {
      return new MalformedFrameException("a set is not in canonical order");
    }
  }

  /** Compares two byte strings, each preceded by its length, and skips them. */
  private static int compareBytes(WireInput left, WireInput right) throws MalformedFrameException {
    int leftStart = left.position() + Integer.BYTES;
    int rightStart = right.position() + Integer.BYTES;
    left.skip(length(left));
    right.skip(length(right));
    return Arrays.compareUnsigned(
        left.array(), leftStart, left.position(), right.array(), rightStart, right.position());
  }

  /** A length or count; every element takes a byte or more, so it cannot exceed what is left. */
  private static int length(ByteBuf in) throws MalformedFrameException {
    return length(in.readUnsignedIntLE(), in.readableBytes());
  }

  private static int length(WireInput in) throws MalformedFrameException {
    return in.fitting(in.readIntLe());
  }

  static int length(long length, int left) throws MalformedFrameException {
    if (length > left) {
      throw new MalformedFrameException(
          "the length " + length + " exceeds the remaining " + left + " bytes");
    }
    return (int) length;
  }
}
