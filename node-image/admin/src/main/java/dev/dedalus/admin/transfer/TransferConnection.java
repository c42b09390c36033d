package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One end of a state transfer connection, which carries short text lines followed by the bytes of
 * files (docs/operate/backups.md).
 */
public final class TransferConnection implements Closeable {
  /** The most bytes of a file that are in flight on a connection. */
  public static final int WINDOW_BYTES = 1 << 20;

  static final int LINE_BYTES_MAX = 1024;
  private static final int REASON_CHARS_MAX = 330;

  private final ByteStream stream;
  private final InputStream in;
  private final OutputStream out;
  private final AtomicLong receivedBytes = new AtomicLong();

  /**
   * Wraps a connection.
   *
   * @param silenceMillisMax the read timeout
   */
  public TransferConnection(ByteStream stream, int silenceMillisMax) throws IOException {
    this.stream = stream;
    stream.setReadTimeout(silenceMillisMax);
    in = new BufferedInputStream(stream.in());
    out = stream.out();
  }

  /**
   * Returns the number that follows a line's keyword.
   *
   * @throws IOException if the rest of the line is not a non-negative number
   */
  public static long number(String line, String keyword) throws IOException {
    String digits = line.substring(keyword.length());
    if (!digits.matches("[0-9]{1,18}")) {
      throw new IOException("expected a number in the line \"" + line + "\"");
    }
    return Long.parseLong(digits);
  }

  /** Fits a text into a line of the protocol. A character takes at most three bytes. */
  public static String oneLine(String text) {
    return text.substring(0, Math.min(text.length(), REASON_CHARS_MAX)).replace('\n', ' ');
  }

  /** Returns the error for a node's reply that reports a failure or does not fit the protocol. */
  static IOException unexpected(String node, String line) {
    if (line.startsWith(TransferProtocol.DUE)) {
      return new DueRowsException(line.substring(TransferProtocol.DUE.length()));
    }
    return new IOException(
        line.startsWith(TransferProtocol.FAILED)
            ? "state transfer failed on %s: %s"
                .formatted(node, line.substring(TransferProtocol.FAILED.length()))
            : "%s sent the unexpected reply \"%s\"".formatted(node, line));
  }

  /** Tells the coordinator why the node cannot take its rows. */
  public void writeFailure(Exception cause) throws IOException {
    writeLine(
        (cause instanceof DueRowsException ? TransferProtocol.DUE : TransferProtocol.FAILED)
            + Causes.describe(cause));
  }

  /** Sets the read timeout in milliseconds. */
  public void setReadTimeout(int millisMax) throws IOException {
    stream.setReadTimeout(millisMax);
  }

  public void writeLine(String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a buffer for the windows of a file. */
  public static byte[] windowFor(long size) {
    return new byte[windowLength(size, 0)];
  }

  /** Returns the length of the window at an offset of a file. */
  static int windowLength(long size, long offset) {
    return (int) Math.min(WINDOW_BYTES, size - offset);
  }

  /**
   * Requests one window of a file and reads all of it, so that nothing stays unread however long
   * the caller then takes.
   *
   * @return the window's length
   */
  public int readWindow(long size, long offset, byte[] window) throws IOException {
    int length = windowLength(size, offset);
    writeLine(TransferProtocol.READ + offset);
    readFully(window, length);
    return length;
  }

  /** Sends the window that a line requests, and returns false if it is another line. */
  public boolean answerRead(String line, OfferedFile file) throws IOException {
    if (!line.startsWith(TransferProtocol.READ)) {
      return false;
    }
    long offset = number(line, TransferProtocol.READ);
    long size = file.size();
    if (offset >= size) {
      throw new IOException("cannot read byte %d of a file of %d bytes".formatted(offset, size));
    }
    file.copy(offset, windowLength(size, offset), out);
    return true;
  }

  private void readFully(byte[] to, int length) throws IOException {
    if (in.readNBytes(to, 0, length) < length) {
      throw new EOFException("the peer closed the state transfer connection");
    }
    receivedBytes.addAndGet(length);
  }

  /** Reads the next line. A line that exceeds the length limit is truncated. */
  public String readLine() throws IOException {
    byte[] line = new byte[LINE_BYTES_MAX];
    int length = 0;
    for (int next = in.read(); next != '\n' && length < line.length; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the peer closed the state transfer connection");
      }
      line[length++] = (byte) next;
    }
    receivedBytes.addAndGet(length + 1);
    return new String(line, 0, length, StandardCharsets.UTF_8);
  }

  /** Returns how many bytes have been read. Any thread may call this method. */
  long receivedBytes() {
    return receivedBytes.get();
  }

  public OutputStream out() {
    return out;
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
