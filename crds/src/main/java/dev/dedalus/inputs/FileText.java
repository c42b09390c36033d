package dev.dedalus.inputs;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * The text of a file as editors save it: UTF-8, or another Unicode encoding with a mark that says
 * so. Which of the many encodings without a mark was meant cannot be known, so these are refused.
 */
public final class FileText {
  private static final char MARK = '\uFEFF';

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

  /** The text, without its mark. */
  public static String of(byte[] bytes) throws WrongEncodingException {
    Charset charset = charset(bytes);
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = charset.newDecoder().decode(in, out, true);
    if (result.isError()) {
      throw new WrongEncodingException(
          "is not valid %s text: line %d has the byte %02X; save the file as UTF-8"
              .formatted(charset, line(out), bytes[in.position()]));
    }
    out.flip();
    if (out.hasRemaining() && out.charAt(0) == MARK) {
      out.get();
    }
    return out.toString();
  }

  /** Returns the encoding that the first bytes of a file announce, or else UTF-8. */
  public static Charset charset(byte[] bytes) {
    int first = at(bytes, 0) << 8 | at(bytes, 1);
    int second = at(bytes, 2) << 8 | at(bytes, 3);
    if ((first == 0xFFFE && second == 0) || (first == 0 && second == 0xFEFF)) {
      return StandardCharsets.UTF_32;
    }
    return first == 0xFFFE || first == 0xFEFF ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
  }

  /** A byte, or one that no mark has. */
  private static int at(byte[] bytes, int index) {
    return index < bytes.length ? bytes[index] & 0xFF : 1;
  }

  /** The line that decoding has come to. */
  private static long line(CharBuffer read) {
    return 1 + read.duplicate().flip().chars().filter(one -> one == '\n').count();
  }
}
