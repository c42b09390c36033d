package dev.dedalus.client;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.Row;
import io.netty.buffer.ByteBuf;

/**
 * A frame of requests. The body contains the lowest id for which the client is still waiting (8
 * bytes) and the number of requests (4 bytes). Each request consists of its catalogue number (2
 * bytes), its id (8 bytes), the length of its fields (4 bytes), and the fields.
 */
public final class RequestBatch {
  /** The bytes of the body before its first request. */
  public static final int PREFIX_BYTES = 12;

  /** The bytes of a request before its fields. */
  public static final int ENTRY_BYTES = 14;

  private final ByteBuf out;
  private final int start;
  private int count;
  private int lastAt;

  /** Starts a frame. */
  public RequestBatch(ByteBuf out) {
    this.out = out;
    this.start = FrameLayout.begin(out, FrameType.REQUESTS);
    out.writeZero(PREFIX_BYTES);
  }

  /** Appends a request. The fields must have the codec's types. */
  public void add(int number, long id, RowCodec codec, Row fields) {
    lastAt = out.writerIndex();
    out.writeShortLE(number);
    out.writeLongLE(id);
    int lengthAt = out.writerIndex();
    out.writeIntLE(0);
    codec.write(out, fields);
    out.setIntLE(lengthAt, out.writerIndex() - lengthAt - 4);
    count++;
  }

  /** Removes the request that was just appended. */
  void removeLast() {
    out.writerIndex(lastAt);
    count--;
  }

  boolean isEmpty() {
    return count == 0;
  }

  /** Returns the current size of the frame in bytes. */
  public int bytes() {
    return out.writerIndex() - start;
  }

  /** Ends the frame. */
  public void end(long low) {
    out.setLongLE(start + FrameLayout.HEADER_BYTES, low);
    out.setIntLE(start + FrameLayout.HEADER_BYTES + 8, count);
    FrameLayout.end(out, start);
  }

  /** Receives the requests of a frame, one at a time. */
  @FunctionalInterface
  public interface Taker {
    /**
     * Receives a request.
     *
     * @param number a number that exists in the catalogue
     * @param fields exactly the request's encoded fields, valid only during the call
     */
    void take(int number, long id, long low, WireInput fields) throws MalformedFrameException;
  }

  /**
   * Reads the frame's body; does not release it.
   *
   * @param input a reusable reader, which this method points at the body
   */
  public static void read(Frame frame, WireInput input, int requests, Taker taker)
      throws MalformedFrameException {
    long taken =
        frame.read(
            input,
            in -> {
              long low = in.readLongLe();
              long count = Integer.toUnsignedLong(in.readIntLe());
              if (count > in.left() / ENTRY_BYTES) {
                throw new MalformedFrameException(
                    "the batch is too short for " + count + " requests");
              }
              for (long i = 0; i < count; i++) {
                readOne(in, low, requests, taker);
              }
              return count;
            });
    if (taken == 0) {
      throw new MalformedFrameException("the batch contains no requests");
    }
  }

  private static void readOne(WireInput in, long low, int requests, Taker taker)
      throws MalformedFrameException {
    int number = in.readUnsignedShortLe();
    if (number >= requests) {
      throw new MalformedFrameException(
          "request " + number + " does not exist; the catalogue has " + requests + " requests");
    }
    long id = in.readLongLe();
    if (id < 1 || low > id) {
      throw new MalformedFrameException(
          "id " + id + " must be at least 1 and at least low, which is " + low);
    }
    long length = Integer.toUnsignedLong(in.readIntLe());
    if (length > in.left()) {
      throw new MalformedFrameException(
          "the batch is too short for fields of " + length + " bytes");
    }
    int end = in.position() + in.left();
    int next = in.position() + (int) length;
    in.between(in.position(), next);
    taker.take(number, id, low, in);
    in.between(next, end);
  }
}
