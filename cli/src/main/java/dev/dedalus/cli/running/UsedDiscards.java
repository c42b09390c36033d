package dev.dedalus.cli.running;

import dev.dedalus.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A data directory's record of the manifest's {@link Discards} that a migration has used. */
final class UsedDiscards {
  private static final String FILE = "used-discards";

  private final Path file;
  private final Discards discards;
  private final List<String> used;

  /** Reads the record, and removes the entries that the manifest no longer lists. */
  UsedDiscards(Path directory, Discards discards) throws IOException {
    this.file = directory.resolve(FILE);
    this.discards = discards;
    List<String> recorded = Files.exists(file) ? Files.readAllLines(file) : List.of();
    this.used = recorded.stream().filter(discards.listed()::contains).toList();
    if (!used.equals(recorded)) {
      Files.write(file, used);
    }
  }

  /** The entries that are in force. */
  List<String> permitted() {
    return Stream.concat(
            discards.listed().stream().filter(entry -> !used.contains(entry)),
            discards.given().stream())
        .toList();
  }

  /** Why the data must not migrate between two plans; empty if it may. */
  Optional<String> refusal(Plan from, Plan to) {
    String note =
        used.isEmpty()
            ? ""
            : "; an earlier migration has used %s in spec.plan.discard, so use --discard"
                .formatted(String.join(" and ", used));
    return DataDirectory.change(from, to).refusal(permitted()).map(reason -> reason + note);
  }

  /** Records a migration that has committed. */
  void record(Plan from, Plan to) throws IOException {
    List<String> more =
        DataDirectory.change(from, to)
            .uses(discards.listed(), !from.programText().equals(to.programText()));
    if (!more.isEmpty()) {
      Files.write(
          file,
          more,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND,
          StandardOpenOption.SYNC);
    }
  }
}
