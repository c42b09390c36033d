package dev.dedalus.engine.io;

import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.NodeDictionary;
import dev.dedalus.engine.storage.RowComparator;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.engine.storage.SetEncoding;
import dev.dedalus.engine.storage.Utf8;
import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts the rows of a relation between leaves and the wire format
 * (docs/internals/peer-protocol.md).
 */
final class WireRowCodec {
  private final LeafEncoding[] forms;
  private final int[] handles;
  private final int[] blobLeaves;
  private final BlobPool blobs;

  /** The size of a row whose blobs and sets are empty. */
  private final int bytesMin;

  /** Indexed by leaf; null for a leaf that is not a set. */
  private final @Nullable SetCodec[] sets;

  private final NodeDictionary nodes;

  /** One for every {@link GeneratedRowCodec#LEAVES_MAX} leaves, generated on first use. */
  private final @Nullable GeneratedRowCodec[] code;

  WireRowCodec(Relation relation, LeafCodec codec) {
    this(RowLayout.of(relation.columns().stream().map(Relation.Column::type).toList()), codec);
  }

  WireRowCodec(RowLayout columns, LeafCodec codec) {
    this.forms = columns.leaves().stream().map(LeafEncoding::of).toArray(LeafEncoding[]::new);
    this.handles = columns.handles();
    this.blobLeaves =
        Arrays.stream(handles).filter(leaf -> forms[leaf] != LeafEncoding.SET).toArray();
    this.blobs = codec.blobs();
    this.bytesMin = Arrays.stream(forms).mapToInt(form -> form.bytes).sum();
    this.nodes = codec.nodes();
    this.code = new GeneratedRowCodec[Math.ceilDiv(forms.length, GeneratedRowCodec.LEAVES_MAX)];
    this.sets = new SetCodec[forms.length];
    for (int leaf : handles) {
      if (columns.leaves().get(leaf).type() instanceof Type.SetOf(Type element)) {
        sets[leaf] = new SetCodec(element, codec);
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

  /** Returns the total length of a row's strings, bytes and sets. */
  long valueBytes(long[] cells, int from) {
    long bytes = 0;
    for (int leaf : handles) {
      bytes += blobs.length((int) cells[from + leaf]);
    }
    return bytes;
  }

  /** Reads a row. */
  void read(WireInput in, long[] out, int from) throws MalformedFrameException {
    read(in, in.position(), out, from);
  }

  /**
   * Reads a row at an offset of the input's array, and returns the offset after it. The input
   * advances by the same number of bytes. It stays ahead of the offset by the minimum size of the
   * rest of the row, which checks the bounds.
   */
  int read(WireInput in, int start, long[] out, int from) throws MalformedFrameException {
    in.skip(bytesMin);
    int at = start;
    for (int piece = 0; piece < code.length; piece++) {
      at = code(piece).read(this, in, at, out, from, piece * GeneratedRowCodec.LEAVES_MAX);
    }
    return at;
  }

  private GeneratedRowCodec code(int piece) {
    GeneratedRowCodec known = code[piece];
    return known != null ? known : generate(piece);
  }

  private GeneratedRowCodec generate(int piece) {
    int first = piece * GeneratedRowCodec.LEAVES_MAX;
    int end = Math.min(first + GeneratedRowCodec.LEAVES_MAX, forms.length);
    GeneratedRowCodec made = GeneratedRowCodec.of(Arrays.asList(forms).subList(first, end));
    code[piece] = made;
    return made;
  }

  // GeneratedRowCodec calls the read and write methods below by name (see LeafEncoding). Each
  // handles one leaf of the row at offset "from", and returns the byte offset after it.

  int readInt(WireInput in, int at, long[] row, int from, int leaf) {
    row[from + leaf] = (long) Bytes.LITTLE_LONG.get(in.array(), at);
    return at + Long.BYTES;
  }

  int readHalfClient(WireInput in, int at, long[] row, int from, int leaf) {
    row[from + leaf] = (long) Bytes.BIG_LONG.get(in.array(), at);
    return at + Long.BYTES;
  }

  int readNode(WireInput in, int at, long[] row, int from, int leaf)
      throws MalformedFrameException {
    row[from + leaf] = nodes.read(in.array(), at);
    return at + NodeDictionary.BYTES;
  }

  int readBool(WireInput in, int at, long[] row, int from, int leaf)
      throws MalformedFrameException {
    int read = Byte.toUnsignedInt(in.array()[at]);
    if (read > 1) {
      throw new MalformedFrameException("a bool must be 0 or 1, not " + read);
    }
    row[from + leaf] = read;
    return at + 1;
  }

  int readBytes(WireInput in, int at, long[] row, int from, int leaf)
      throws MalformedFrameException {
    int length = (int) Bytes.LITTLE_INT.get(in.array(), at);
    in.skip(in.fitting(length));
    row[from + leaf] = blobs.intern(in.array(), at + Integer.BYTES, length);
    return at + Integer.BYTES + length;
  }

  int readString(WireInput in, int at, long[] row, int from, int leaf)
      throws MalformedFrameException {
    int length = in.fitting((int) Bytes.LITTLE_INT.get(in.array(), at));
    int start = at + Integer.BYTES;
    if (!Utf8.isValid(in.array(), start, length)) {
      throw new MalformedFrameException("a string is not valid UTF-8");
    }
    return readBytes(in, at, row, from, leaf);
  }

  int readSet(WireInput in, int at, long[] row, int from, int leaf) throws MalformedFrameException {
    return Objects.requireNonNull(sets[leaf]).read(in, at, row, from + leaf);
  }

  /** Appends a row. */
  void write(RowBytes out, long[] in, int from) {
    write(out, out.size(), in, from);
  }

  /** Reserves space for a row, writes it at an offset, and returns the offset after it. */
  int write(RowBytes out, int start, long[] in, int from) {
    int size = bytesMin;
    for (int leaf : blobLeaves) {
      size += blobs.length((int) in[from + leaf]);
    }
    out.reserve(size);
    int at = start;
    for (int piece = 0; piece < code.length; piece++) {
      at = code(piece).write(this, out, at, in, from, piece * GeneratedRowCodec.LEAVES_MAX);
    }
    return at;
  }

  int writeInt(RowBytes out, int at, long[] row, int from, int leaf) {
    Bytes.LITTLE_LONG.set(out.array(), at, row[from + leaf]);
    return at + Long.BYTES;
  }

  int writeHalfClient(RowBytes out, int at, long[] row, int from, int leaf) {
    Bytes.BIG_LONG.set(out.array(), at, row[from + leaf]);
    return at + Long.BYTES;
  }

  int writeNode(RowBytes out, int at, long[] row, int from, int leaf) {
    nodes.write(out.array(), at, row[from + leaf]);
    return at + NodeDictionary.BYTES;
  }

  int writeBool(RowBytes out, int at, long[] row, int from, int leaf) {
    out.array()[at] = (byte) row[from + leaf];
    return at + 1;
  }

  int writeBytes(RowBytes out, int at, long[] row, int from, int leaf) {
    int text = (int) row[from + leaf];
    int length = blobs.length(text);
    Bytes.LITTLE_INT.set(out.array(), at, length);
    Bytes.copy(blobs.page(text), blobs.offset(text), out.array(), at + Integer.BYTES, length);
    return at + Integer.BYTES + length;
  }

  int writeString(RowBytes out, int at, long[] row, int from, int leaf) {
    return writeBytes(out, at, row, from, leaf);
  }

  int writeSet(RowBytes out, int at, long[] row, int from, int leaf) {
    return Objects.requireNonNull(sets[leaf]).write(out, at, (int) row[from + leaf]);
  }

  /** Converts sets of one type between handles and the wire format: a count, then the elements. */
  private static final class SetCodec {
    private final WireRowCodec elements;
    private final RowComparator order;
    private final SetEncoding.Builder builder;
    private final SetEncoding.Cursor cursor;
    private final long[] element;
    private final long[] before;

    SetCodec(Type type, LeafCodec codec) {
      RowLayout columns = RowLayout.of(List.of(type));
      this.elements = new WireRowCodec(columns, codec);
      this.order = RowComparator.of(columns, codec);
      this.builder = new SetEncoding.Builder(columns.leaves(), codec.blobs());
      this.cursor = new SetEncoding.Cursor(type, codec.blobs());
      this.element = new long[columns.width()];
      this.before = new long[columns.width()];
    }

    /** Reads the set at an offset, and returns the offset after it. */
    int read(WireInput in, int start, long[] out, int leaf) throws MalformedFrameException {
      int count = in.fitting((int) Bytes.LITTLE_INT.get(in.array(), start));
      int at = start + Integer.BYTES;
      builder.clear();
      for (int i = 0; i < count; i++) {
        at = elements.read(in, at, element, 0);
        if (i > 0 && order.compare(before, 0, element, 0) >= 0) {
          throw new MalformedFrameException("a set is not in canonical order");
        }
        builder.add(element, 0);
        System.arraycopy(element, 0, before, 0, element.length);
      }
      out[leaf] = builder.handle();
      return at;
    }

    /** Writes a set at an offset where its count is reserved, and returns the offset after it. */
    int write(RowBytes out, int start, int set) {
      int at = start + Integer.BYTES;
      int count = 0;
      for (cursor.open(set); cursor.next(); count++) {
        at = elements.write(out, at, cursor.element, 0);
      }
      Bytes.LITTLE_INT.set(out.array(), start, count);
      return at;
    }
  }
}
