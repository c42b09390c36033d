package dev.dedalus.admin.transfer;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * One end of a state transfer connection, which carries short text lines followed by the bytes of
 * files (docs/operate/backups.md).
 */
public final class TransferConnection implements Closeable {
  private static final int LINE_BYTES_MAX = 1024;
  private static final int PIECE_BYTES = 256 * 1024;

  private final ByteStream stream;
  private final DataInputStream in;
  private final OutputStream out;

  /**
   * Wraps a connection.
   *
   * @param silenceMillisMax the read timeout
   */
  public TransferConnection(ByteStream stream, int silenceMillisMax) throws IOException {
    this.stream = stream;
    stream.setReadTimeout(silenceMillisMax);
    in = new DataInputStream(stream.in());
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

  /** Returns the error for a node's reply that reports a failure or does not fit the protocol. */
  static IOException unexpected(String node, String line) {
    return new IOException(
        line.startsWith(TransferProtocol.FAILED)
            ? "state transfer failed on %s: %s"
                .formatted(node, line.substring(TransferProtocol.FAILED.length()))
            : "%s sent the unexpected reply \"%s\"".formatted(node, line));
  }

  /** Sets the read timeout in milliseconds. */
  public void setReadTimeout(int millisMax) throws IOException {
    stream.setReadTimeout(millisMax);
  }

  public void writeLine(String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a size line and that many bytes, and writes the bytes to a stream. */
  public void receive(OutputStream to) throws IOException {
    String line = readLine();
    if (!line.startsWith(TransferProtocol.BYTES)) {
      throw new IOException("expected the size of a snapshot, but received \"" + line + "\"");
    }
    long left = number(line, TransferProtocol.BYTES);
    byte[] piece = new byte[(int) Math.min(PIECE_BYTES, left)];
    while (left > 0) {
      int read = (int) Math.min(piece.length, left);
      in.readFully(piece, 0, read);
      to.write(piece, 0, read);
      left -= read;
    }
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
    return new String(line, 0, length, StandardCharsets.UTF_8);
  }

  DataInputStream in() {
    return in;
  }

  public OutputStream out() {
    return out;
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
