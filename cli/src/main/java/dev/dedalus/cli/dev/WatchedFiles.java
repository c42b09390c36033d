package dev.dedalus.cli.dev;

import dev.dedalus.inputs.ReadResult;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.IncludedText;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notices saves by polling, which also works when an editor replaces a file, and on any file
 * system.
 */
final class WatchedFiles {
  private final Path main;
  private final Set<Path> included = new HashSet<>();
  private Map<Path, String> loaded;
  private Map<Path, String> seen;

  /** Watches a file and the programs beside it. */
  WatchedFiles(Path main) {
    this.main = main.toAbsolutePath();
    this.seen = stamps();
    this.loaded = seen;
  }

  /** Also watches the files that a program includes, or in which it has errors. */
  void add(ReadResult read) {
    Stream<Declaration> statements =
        read.inputs().stream()
            .map(inputs ->
                inputs
                    .program()
                    .service()
                    .map(ReplicatedService::written)
                    .orElse(inputs.program().source()))
            .flatMap(program -> program.declarations().stream())
            .flatMap(one ->
                one instanceof Declaration.Component component
                    ? component.body().stream()
                    : Stream.of(one));
    Stream.concat(statements.map(Declaration::span), read.findings().stream().map(Finding::span))
        .flatMap(span -> span.included().stream())
        .map(IncludedText::name)
        .distinct()
        .map(name -> Path.of(name).toAbsolutePath())
        .filter(Files::exists)
        .forEach(included::add);
  }

  /** Returns true once after each change, when two calls in a row have seen the same files. */
  boolean poll() {
    Map<Path, String> now = stamps();
    boolean isSaved = now.equals(seen) && !now.equals(loaded);
    seen = now;
    loaded = isSaved ? now : loaded;
    return isSaved;
  }

  private Map<Path, String> stamps() {
    Set<Path> files = new HashSet<>(included);
    files.add(main);
    try (DirectoryStream<Path> programs = Files.newDirectoryStream(main.getParent(), "[!.]*.ded")) {
      programs.forEach(files::add);
    } catch (IOException unreadable) {
      // Reading the file will say why.
    }
    return files.stream().collect(Collectors.toMap(file -> file, WatchedFiles::stamp));
  }

  private static String stamp(Path file) {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return found.lastModifiedTime() + " " + found.size() + " " + found.fileKey();
    } catch (IOException missing) {
      return "";
    }
  }
}
