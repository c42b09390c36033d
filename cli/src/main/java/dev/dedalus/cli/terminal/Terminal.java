package dev.dedalus.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Where a command prints.
 *
 * @param out results only: what a script reads
 * @param errors what is wrong, progress and warnings
 * @param interactive whether a person watches {@code errors}: progress is for those only
 * @param command how the command was called, for lines that are meant to be pasted
 */
public record Terminal(PrintStream out, PrintStream errors, boolean interactive, String command) {
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]");

  /** The process's own streams, in UTF-8 whatever the locale; the launcher says the rest. */
  public static Terminal ofProcess() {
    return new Terminal(
        stream(FileDescriptor.out),
        stream(FileDescriptor.err),
        Boolean.getBoolean("dedalus.interactive"),
        System.getProperty("dedalus.command", "dedalus"));
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /** Says how far long work is, to a person only. */
  public void progress(String line) {
    if (interactive) {
      errors.println(line);
    }
  }

  /** Prints a text that ends with a line's end, or adds one. */
  public void print(String text) {
    out.print(text.endsWith("\n") || text.isEmpty() ? text : text + "\n");
    out.flush();
  }

  /** Returns standard output as a stream that fails on a full disk or a closed pipe. */
  public OutputStream checkedOut() {
    return new FilterOutputStream(out) {
      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        out().write(bytes, from, length);
        if (out().checkError()) {
          throw new IOException("cannot write to standard output");
        }
      }
    };
  }

  /** Escapes the characters that would control a terminal, or change the direction of its text. */
  public static String printable(String text) {
    return CONTROL
        .matcher(text)
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }
}
