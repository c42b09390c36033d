package dev.dedalus.cli.bulk;

import dev.dedalus.inputs.FileText;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.apache.commons.io.input.BOMInputStream;

/** The text of a file, without its byte order mark, and with a limit on the length of a row. */
final class TextInput extends FilterReader {
  static final int ROW_CHARS_MAX = 8 << 20;

  /**
   * Stands for invalid bytes, so that their line is known. Valid text has it only after a high
   * surrogate.
   */
  private static final char INVALID = '\udc00';

  private final Charset charset;
  private long line = 1;
  private long rowLine = 1;
  private long rowChars;
  private char previous;

  private TextInput(Reader text, Charset charset) {
    super(text);
    this.charset = charset;
  }

  /** Opens a file. A byte order mark overrides the given encoding. */
  static TextInput open(Path file, Charset given) throws IOException {
    byte[] start;
    try (InputStream bytes = Files.newInputStream(file)) {
      start = bytes.readNBytes(4);
    }
    String hex = HexFormat.of().formatHex(start);
    if (hex.equals("504b0304") || hex.equals("d0cf11e0")) {
      throw new IOException("it is a workbook or an archive; save it as CSV");
    }
    BOMInputStream bytes = FileText.withoutMark(Files.newInputStream(file));
    Charset charset = FileText.charset(bytes, given);
    return new TextInput(
        new InputStreamReader(
            bytes,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(INVALID))),
        charset);
  }

  /** Starts counting the characters of the row at a line. */
  void startRow(long at) {
    rowLine = at;
    rowChars = 0;
  }

  @Override
  public int read(char[] chars, int from, int length) throws IOException {
    int count = in.read(chars, from, length);
    for (int i = from; i < from + count; i++) {
      if (chars[i] == INVALID && !Character.isHighSurrogate(previous)) {
        throw new IOException(
            "line %d is not valid %s; save the file as UTF-8, or name its encoding, as in --encoding windows-1252"
                .formatted(line, charset));
      }
      previous = chars[i];
      line += chars[i] == '\n' ? 1 : 0;
    }
    rowChars += count;
    if (rowChars > ROW_CHARS_MAX) {
      throw new IOException(
          "the row at line " + rowLine + " exceeds 8 MiB; a closing quote may be missing");
    }
    return count;
  }
}
