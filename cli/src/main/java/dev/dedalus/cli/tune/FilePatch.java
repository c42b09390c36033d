package dev.dedalus.cli.tune;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.advice.Advice;
import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * An edit as a change of the user's files.
 *
 * @param files the texts without their byte order marks, named by their paths
 * @param obstacle why the edit cannot be written; the texts are then those of the program alone
 */
public record FilePatch(List<TextDiff> files, Optional<String> obstacle) {
  /**
   * Places an edit in the files of the program, and in the manifest if that holds them or sets a
   * parameter.
   */
  public static FilePatch of(Advice advice, Optional<Manifest> manifest) {
    if (manifest.isEmpty()) {
      return new FilePatch(
          advice.texts(),
          advice.parameters().keySet().stream()
              .findFirst()
              .map(name -> "the option -p sets `" + name + "`"));
    }
    ManifestEditor editor = new ManifestEditor(manifest.get());
    List<TextDiff> files = new ArrayList<>();
    try {
      editor.setParameters(advice.parameters());
      for (TextDiff text : advice.texts()) {
        if (editor.holds(text)) {
          editor.replace(text);
        } else {
          files.add(text);
        }
      }
    } catch (CommandException unwritable) {
      return new FilePatch(advice.texts(), Optional.ofNullable(unwritable.getMessage()));
    }
    editor.diff().ifPresent(files::add);
    return new FilePatch(files, Optional.empty());
  }

  /** Returns the unified diff, with relative paths for the files below the working directory. */
  public String unified() throws CommandException {
    StringBuilder diff = new StringBuilder();
    Path directory = Path.of("").toAbsolutePath();
    for (TextDiff text : files) {
      if (obstacle.isPresent()) {
        diff.append(text.unified());
        continue;
      }
      Path path = Path.of(text.name());
      String mark = EditedFile.read(text).mark();
      Path shown = path.startsWith(directory) ? directory.relativize(path) : path;
      diff.append(
          new TextDiff(shown.toString(), mark + text.before(), mark + text.after()).unified());
    }
    return diff.toString();
  }

  /** Fails if the edit cannot be expressed as a change of files. */
  public void requireWritable() throws CommandException {
    if (obstacle.isPresent()) {
      throw CommandException.input(
          "cannot apply the edit, because " + obstacle.get() + "; make the change by hand");
    }
  }

  /** Replaces each file atomically, after all new versions are on disk. */
  public void write() throws CommandException {
    requireWritable();
    SequencedMap<Path, Path> targetsByDraft = new LinkedHashMap<>();
    try {
      try {
        for (TextDiff text : files) {
          EditedFile file = EditedFile.read(text);
          Path draft =
              Files.createTempFile(
                  Objects.requireNonNull(file.path().getParent()), ".dedalus-tune", "");
          targetsByDraft.put(draft, file.path());
          file.writeTo(draft);
        }
        for (Map.Entry<Path, Path> move : targetsByDraft.entrySet()) {
          Files.move(move.getKey(), move.getValue(), StandardCopyOption.ATOMIC_MOVE);
        }
      } finally {
        for (Path draft : targetsByDraft.keySet()) {
          Files.deleteIfExists(draft);
        }
      }
    } catch (IOException e) {
      throw CommandException.input(
          "cannot write the edit to " + names() + ": " + Causes.describe(e));
    }
  }

  /** The paths of the files, for a sentence. */
  public String names() {
    return files.stream().map(TextDiff::name).collect(Collectors.joining(" and "));
  }
}
