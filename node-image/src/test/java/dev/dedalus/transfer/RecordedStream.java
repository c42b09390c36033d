package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A connection that records the bytes of both directions. */
class RecordedStream implements ByteStream {
  private final ByteStream stream;
  final ByteArrayOutputStream sent = new ByteArrayOutputStream();
  final ByteArrayOutputStream received = new ByteArrayOutputStream();

  RecordedStream(ByteStream stream) {
    this.stream = stream;
  }

  @Override
  public InputStream in() throws IOException {
    return new FilterInputStream(stream.in()) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] to, int from, int length) throws IOException {
        int read = in.read(to, from, length);
        received.write(to, from, Math.max(0, read));
        return read;
      }
    };
  }

  @Override
  public OutputStream out() throws IOException {
    return new FilterOutputStream(stream.out()) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        send(out, bytes, from, length);
      }
    };
  }

  /** Records bytes and passes them on. */
  void send(OutputStream out, byte[] bytes, int from, int length) throws IOException {
    sent.write(bytes, from, length);
    out.write(bytes, from, length);
  }

  @Override
  public void setReadTimeout(int millisMax) throws IOException {
    stream.setReadTimeout(millisMax);
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
