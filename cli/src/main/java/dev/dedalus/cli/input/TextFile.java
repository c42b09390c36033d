package dev.dedalus.cli.input;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.inputs.FileText;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads files that people name on the command line. */
public final class TextFile {
  /** More than any file may have; what the limits are is said by who reads the text. */
  private static final int BYTES_MAX = 16 << 20;

  private TextFile() {}

  /**
   * The text of a file.
   *
   * @throws CommandException if there is no such file, or it is no text
   */
  public static SourceText read(Path file) throws CommandException {
    if (Files.isDirectory(file)) {
      throw CommandException.usage(file + " is a directory, not a file");
    }
    byte[] bytes;
    try (InputStream stream = Files.newInputStream(file)) {
      bytes = stream.readNBytes(BYTES_MAX + 1);
    } catch (NoSuchFileException e) {
      throw CommandException.usage("there is no file " + file);
    } catch (IOException e) {
      throw CommandException.usage(file + " cannot be read: " + Causes.describe(e));
    }
    if (bytes.length > BYTES_MAX) {
      throw CommandException.input(file + " is larger than " + (BYTES_MAX >> 20) + " MiB");
    }
    try {
      return new SourceText(file.toString(), FileText.of(bytes));
    } catch (FileText.WrongEncodingException e) {
      throw CommandException.input(file + " " + e.sentence());
    }
  }

  /** Rejects the first given file that does not exist. */
  public static void requireExisting(List<Optional<Path>> files) throws CommandException {
    for (Optional<Path> file : files) {
      if (file.isPresent() && !Files.isRegularFile(file.get())) {
        throw CommandException.usage(file.get() + " does not exist, or is not a regular file");
      }
    }
  }
}
