package dev.dedalus.wal;

import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import java.util.Arrays;

/** A cursor over the changes in a block. Comparisons use the row that was read last. */
final class ChangeCursor implements Comparable<ChangeCursor> {
  /** The number of bytes that precede the row in a change. */
  static final int HEAD = Short.BYTES + Integer.BYTES;

  private final WireInput body;
  private final WireInput row;
  private int start;
  private int relation;

  ChangeCursor(WireInput body) {
    this.body = body;
    this.row = new WireInput(body.array(), body.position(), body.position());
  }

  /** Advances to the next change, and returns false if there is none. */
  boolean next() {
    if (body.left() == 0) {
      return false;
    }
    start = body.position();
    relation = body.readUnsignedShortLe();
    int length = body.readIntLe();
    int from = body.position();
    body.skip(length);
    row.between(from, from + length);
    return true;
  }

  /** Moves to the change at an offset of the body's array. */
  void moveTo(int offset) {
    body.between(offset, body.array().length);
    var _ = next();
  }

  /** Returns whether this entry records an incarnation ({@link #lifeMillis}) instead of a row. */
  boolean isLife() {
    return relation == ChangeBuffer.LIFE;
  }

  /** Returns the incarnation's start time. */
  long lifeMillis() {
    return row.readLongLe();
  }

  /** Returns the relation's number. */
  int relation() {
    return relation & ~ChangeBuffer.GOES;
  }

  /** Returns true for an insertion and false for a deletion. */
  boolean comes() {
    return (relation & ChangeBuffer.GOES) == 0;
  }

  /** Returns the row as a view of the block's body. */
  WireInput row() {
    return row;
  }

  /** Returns the offset of the next change. */
  int end() {
    return body.position();
  }

  @Override
  public int compareTo(ChangeCursor other) {
    return compare(row.array(), start, other.row.array(), other.start);
  }

  /** Compares two changes by relation, then by the bytes of their rows. */
  static int compare(byte[] bytes, int at, byte[] others, int otherAt) {
    int order = Integer.compare(relation(bytes, at), relation(others, otherAt));
    return order != 0
        ? order
        : Arrays.compareUnsigned(
            bytes,
            at + HEAD,
            at + HEAD + length(bytes, at),
            others,
            otherAt + HEAD,
            otherAt + HEAD + length(others, otherAt));
  }

  /** Returns the relation number of the change at an offset. */
  static int relation(byte[] bytes, int at) {
    return (short) Bytes.LITTLE_SHORT.get(bytes, at) & ~ChangeBuffer.GOES & 0xffff;
  }

  /** Returns whether the change at an offset is an insertion. */
  static boolean comes(byte[] bytes, int at) {
    return ((short) Bytes.LITTLE_SHORT.get(bytes, at) & ChangeBuffer.GOES) == 0;
  }

  /** Returns the row length in bytes of the change at an offset. */
  static int length(byte[] bytes, int at) {
    return (int) Bytes.LITTLE_INT.get(bytes, at + Short.BYTES);
  }

  /** Writes the bytes that precede the row of a change. */
  static void writeHead(byte[] bytes, int at, int relation, boolean comes, int length) {
    Bytes.LITTLE_SHORT.set(bytes, at, (short) (comes ? relation : relation | ChangeBuffer.GOES));
    Bytes.LITTLE_INT.set(bytes, at + Short.BYTES, length);
  }

  /** Marks the change at an offset as an insertion or a deletion, in place. */
  static void turn(byte[] bytes, int at, boolean comes) {
    writeHead(bytes, at, relation(bytes, at), comes, length(bytes, at));
  }

  /** Passes all remaining row changes to a sink. */
  void forEach(DurableRowSink to) throws MalformedFrameException {
    while (next()) {
      if (!isLife()) {
        to.row(relation(), comes(), row);
      }
    }
  }
}
