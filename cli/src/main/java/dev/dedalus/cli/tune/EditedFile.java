package dev.dedalus.cli.tune;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.inputs.FileText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * A file with its new text, and the encoding that it must keep.
 *
 * @param path without symbolic links, so that a replacement leaves them intact
 * @param mark the byte order mark, or the empty string
 */
record EditedFile(Path path, Charset charset, String mark, String text) {
  /** Fails unless the file still has the text that the edit was made for. */
  static EditedFile read(TextDiff edit) throws CommandException {
    try {
      Path path = Path.of(edit.name()).toRealPath();
      try (BOMInputStream file = FileText.withoutMark(Files.newInputStream(path))) {
        Charset charset = FileText.charset(file, StandardCharsets.UTF_8);
        if (Arrays.equals(file.readAllBytes(), edit.before().getBytes(charset))) {
          String mark = file.hasBOM() ? String.valueOf(ByteOrderMark.UTF_BOM) : "";
          return new EditedFile(path, charset, mark, edit.after());
        }
      }
    } catch (IOException e) {
      throw CommandException.input(edit.name() + " cannot be read: " + Causes.describe(e));
    }
    throw CommandException.input(
        edit.name() + " has changed during the search; run the command again");
  }

  /**
   * Writes the new version to another file, which gets the owner and the permissions of this one.
   */
  void writeTo(Path draft) throws IOException {
    Files.copy(
        path, draft, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    Files.write(
        draft,
        (mark + text).getBytes(charset),
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.SYNC);
  }
}
