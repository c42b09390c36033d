package dev.dedalus.cli.tune;

import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.Place;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Changes parameters and embedded programs in the text of a manifest, and keeps its layout. */
final class ManifestEditor {
  private final Manifest manifest;
  private final List<String> lines;

  ManifestEditor(Manifest manifest) {
    this.manifest = manifest;
    this.lines = new ArrayList<>(TextDiff.lines(manifest.text()));
  }

  /** Whether a text is the inline program, or an entry of a ConfigMap in the manifest's file. */
  boolean holds(TextDiff text) {
    return text.name().startsWith(manifest.file() + " (");
  }

  /** Sets parameters in one pass, before any call of {@link #replace} has moved their lines. */
  void setParameters(Map<String, Value> values) throws CommandException {
    Comparator<String> rightmostFirst = Comparator.comparingInt(name -> -place(name).column());
    for (String name : values.keySet().stream().sorted(rightmostFirst).toList()) {
      Place place = place(name);
      String line = lines.get(place.line() - 1);
      String old = String.valueOf(manifest.protocol().spec().parameters().get(name));
      int start = line.offsetByCodePoints(0, place.column() - 1);
      if (old.length() != place.length() || !line.startsWith(old, start)) {
        throw CommandException.input("spec.parameters." + name + " is not a plain decimal number");
      }
      lines.set(
          place.line() - 1,
          line.substring(0, start) + values.get(name) + line.substring(start + old.length()));
    }
  }

  private Place place(String parameter) {
    return manifest.place("spec.parameters." + parameter);
  }

  void replace(TextDiff text) throws CommandException {
    List<String> program = text.before().stripTrailing().lines().toList();
    int[] starts =
        IntStream.rangeClosed(1, lines.size() - program.size())
            .filter(start -> indentation(program, start).isPresent())
            .toArray();
    if (starts.length != 1) {
      throw CommandException.input(
          text.name() + " is not written exactly once as a YAML block that starts with `|`");
    }
    String indentation = indentation(program, starts[0]).orElseThrow();
    String newline = TextDiff.newline(manifest.text());
    for (TextDiff.Hunk hunk : text.hunks().reversed()) {
      int first = starts[0] + hunk.start();
      lines.subList(first, first + hunk.removed()).clear();
      lines.addAll(
          first,
          hunk.added().stream()
              .map(line -> (line.isBlank() ? "" : indentation + line.stripTrailing()) + newline)
              .toList());
    }
  }

  /** Returns the indentation of a program, if a literal block has its lines from this index on. */
  private Optional<String> indentation(List<String> program, int start) {
    Set<String> indentations = new HashSet<>();
    for (int i = 0; i < program.size(); i++) {
      String inner = program.get(i).stripTrailing();
      String outer = lines.get(start + i).stripTrailing();
      if (!outer.endsWith(inner)) {
        return Optional.empty();
      }
      if (!outer.isEmpty()) {
        indentations.add(outer.substring(0, outer.length() - inner.length()));
      }
    }
    return indentations.stream()
        .filter(only ->
            indentations.size() == 1 && only.isBlank() && lines.get(start - 1).contains("|"))
        .findFirst();
  }

  /** Returns the change of the manifest, if there is one. */
  Optional<TextDiff> diff() {
    return Optional.of(String.join("", lines))
        .filter(text -> !text.equals(manifest.text()))
        .map(text -> new TextDiff(manifest.file(), manifest.text(), text));
  }
}
