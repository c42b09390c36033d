package dev.dedalus.engine;

import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of a relation between leaves and the bytes that travel (docs/wire.md). */
final class WireColumns {
  /** Whoever encodes one row after the other keeps room for so large a one. */
  static final int ROW_BYTES_KEPT = 64 * 1024;

  private final Form[] forms;
  private final int[] handles;
  private final int[] textLeaves;
  private final Texts texts;

  /** Of a row whose texts are empty. */
  private final int bytesMin;

  /** By leaf; null where it is no set. */
  private final @Nullable WireSet[] sets;

  private final NodeCodes nodes;

  /** How a leaf travels, and in how many bytes; those of a text follow its length. */
  private enum Form {
    INT(8),
    HALF_CLIENT(8),
    NODE(6),
    BOOL(1),
    STRING(4),
    BYTES(4),
    SET(4);

    private final int bytes;

    Form(int bytes) {
      this.bytes = bytes;
    }

    static Form of(Leaf leaf) {
      return switch (leaf.type()) {
        case Type.Basic.INT -> INT;
        case Type.Basic.CLIENT -> HALF_CLIENT;
        case Type.Basic.NODE -> NODE;
        case Type.Basic.BOOL -> BOOL;
        case Type.Basic.STRING -> STRING;
        case Type.Basic.BYTES -> BYTES;
        case Type.SetOf _, Type.Tuple _ -> SET;
      };
    }
  }

  /** The encoding of a relation's rows. */
  WireColumns(Relation relation, Codec codec) {
    this(Columns.of(relation.columns().stream().map(Relation.Column::type).toList()), codec);
  }

  /** The encoding of some columns. */
  WireColumns(Columns columns, Codec codec) {
    this.forms = columns.leaves().stream().map(Form::of).toArray(Form[]::new);
    this.handles = columns.handles();
    this.textLeaves = Arrays.stream(handles).filter(leaf -> forms[leaf] != Form.SET).toArray();
    this.texts = codec.texts();
    this.bytesMin = Arrays.stream(forms).mapToInt(form -> form.bytes).sum();
    this.nodes = codec.nodes();
    this.sets = new WireSet[forms.length];
    for (int leaf : handles) {
      if (columns.leaves().get(leaf).type() instanceof Type.SetOf(Type element)) {
        sets[leaf] = new WireSet(element, codec);
      }
    }
  }

  /** How many leaves a row has. */
  int width() {
    return forms.length;
  }

  /** The leaves that are handles. */
  int[] handles() {
    return handles;
  }

  /** Reads a row. */
  void read(WireInput in, long[] out, int from) throws MalformedFrameException {
    read(in, in.position(), out, from);
  }

  /**
   * Reads columns at a place of the input's array, and returns where they end. The input goes on by
   * as many bytes: it is ahead by what the rest of the row takes at least.
   */
  @SuppressWarnings("IfChainToSwitch") // a switch would be an indirect jump for each leaf
  int read(WireInput in, int start, long[] out, int from) throws MalformedFrameException {
    byte[] bytes = in.array();
    int at = start;
    in.skip(bytesMin);

    for (int i = 0; i < forms.length; i++) {
      Form form = forms[i];
      if (form == Form.INT) {
        out[from + i] = (long) Bytes.LITTLE_LONG.get(bytes, at);
      } else if (form == Form.HALF_CLIENT) {
        out[from + i] = (long) Bytes.BIG_LONG.get(bytes, at);
      } else if (form == Form.NODE) {
        out[from + i] = nodes.read(bytes, at);
      } else if (form == Form.BOOL) {
        out[from + i] = bool(Byte.toUnsignedInt(bytes[at]));
      } else if (form == Form.SET) {
        at = Objects.requireNonNull(sets[i]).read(in, at, out, from + i);
        continue;
      } else {
        int length = (int) Bytes.LITTLE_INT.get(bytes, at);
        out[from + i] = readText(in, at + Integer.BYTES, length, form == Form.STRING);
        at += length;
      }
      at += form.bytes;
    }
    return at;
  }

  private static long bool(int read) throws MalformedFrameException {
    if (read > 1) {
      throw new MalformedFrameException("a bool is 0 or 1, not " + read);
    }
    return read;
  }

  private int readText(WireInput in, int from, int length, boolean isString)
      throws MalformedFrameException {
    in.skip(in.fitting(length));
    if (isString && !isAscii(in.array(), from, length) && !isUtf8(in.array(), from, length)) {
      throw new MalformedFrameException("a string is not UTF-8");
    }
    return texts.of(in.array(), from, length);
  }

  private static boolean isAscii(byte[] bytes, int from, int length) {
    long all = 0;
    int at = from;
    for (; at + Long.BYTES <= from + length; at += Long.BYTES) {
      all |= (long) Bytes.LITTLE_LONG.get(bytes, at);
    }
    for (; at < from + length; at++) {
      all |= bytes[at];
    }
    return (all & 0x8080808080808080L) == 0;
  }

  private static boolean isUtf8(byte[] bytes, int from, int length) {
    return ByteBufUtil.isText(
        Unpooled.wrappedBuffer(bytes, from, length), 0, length, StandardCharsets.UTF_8);
  }

  /** Appends a row. */
  void write(RowBytes out, long[] in, int from) {
    write(out, out.size(), in, from);
  }

  /** Makes room for columns, writes them at a place, and returns where they end. */
  @SuppressWarnings("IfChainToSwitch") // a switch would be an indirect jump for each leaf
  int write(RowBytes out, int start, long[] in, int from) {
    int size = bytesMin;
    for (int leaf : textLeaves) {
      size += texts.length((int) in[from + leaf]);
    }
    out.reserve(size);
    int at = start;
    byte[] bytes = out.array();
    for (int i = 0; i < forms.length; i++) {
      Form form = forms[i];
      long value = in[from + i];
      if (form == Form.INT) {
        Bytes.LITTLE_LONG.set(bytes, at, value);
      } else if (form == Form.HALF_CLIENT) {
        Bytes.BIG_LONG.set(bytes, at, value);
      } else if (form == Form.NODE) {
        nodes.write(bytes, at, value);
      } else if (form == Form.BOOL) {
        bytes[at] = (byte) value;
      } else if (form == Form.SET) {
        at = Objects.requireNonNull(sets[i]).write(out, at, (int) value);
        bytes = out.array();
        continue;
      } else {
        int text = (int) value;
        int length = texts.length(text);
        Bytes.LITTLE_INT.set(bytes, at, length);
        System.arraycopy(texts.page(text), texts.offset(text), bytes, at + Integer.BYTES, length);
        at += length;
      }
      at += form.bytes;
    }
    return at;
  }
}
