package dev.dedalus.inputs;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The text of a file as editors save it: UTF-8, or another Unicode encoding with a mark that says
 * so. Which of the many encodings without a mark was meant cannot be known, so these are refused.
 */
public final class FileText {
  private FileText() {}

  /** The bytes are in no encoding that is taken. */
  public static final class WrongEncodingException extends Exception {
    private static final long serialVersionUID = 1;

    private WrongEncodingException(String message) {
      super(message, null, false, false);
    }

    /** What is wrong with the file: the end of a sentence that begins with its name. */
    public String sentence() {
      return String.valueOf(getMessage());
    }
  }

  /** Wraps a file's bytes, so that they start after the mark. */
  public static BOMInputStream withoutMark(InputStream bytes) throws IOException {
    return BOMInputStream.builder()
        .setInputStream(bytes)
        .setByteOrderMarks(
            ByteOrderMark.UTF_8,
            ByteOrderMark.UTF_16LE,
            ByteOrderMark.UTF_16BE,
            ByteOrderMark.UTF_32LE,
            ByteOrderMark.UTF_32BE)
        .get();
  }

  /** Returns the encoding that a file's mark announces, or else the given one. */
  public static Charset charset(BOMInputStream file, Charset unmarked) throws IOException {
    return file.hasBOM() ? Charset.forName(file.getBOMCharsetName()) : unmarked;
  }

  /** The text, without its mark. */
  public static String of(byte[] bytes) throws WrongEncodingException {
    try (BOMInputStream file = withoutMark(new ByteArrayInputStream(bytes))) {
      Charset charset = charset(file, StandardCharsets.UTF_8);
      ByteBuffer in = ByteBuffer.wrap(file.readAllBytes());
      CharBuffer out = CharBuffer.allocate(bytes.length);
      if (charset.newDecoder().decode(in, out, true).isError()) {
        throw new WrongEncodingException(
            "is not valid %s text: line %d has the byte %02X; save the file as UTF-8"
                .formatted(charset, line(out), in.get()));
      }
      return out.flip().toString();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** The line that decoding has come to. */
  private static long line(CharBuffer read) {
    return 1 + read.duplicate().flip().chars().filter(one -> one == '\n').count();
  }
}
