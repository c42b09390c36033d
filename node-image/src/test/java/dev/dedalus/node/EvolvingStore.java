package dev.dedalus.node;

import dev.dedalus.history.Operation;
import dev.dedalus.history.Service;
import dev.dedalus.history.ShardedService;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A replicated store with the clients of a {@link ChangingStore}. Its versions survive 1, 2, 0 and
 * 1 failures. Each has other rules, and they gain a request, a table, columns and another name.
 */
record EvolvingStore(boolean splits) implements Service {
  private static final String HEAD =
      """
      request create(id: int, key: string, value: string) sharded by key -> was_created, was_present;
      request get(id: int, key: string) sharded by key -> found, absent;
      reply was_created(id: int);
      reply was_present(id: int, value: string);
      reply found(id: int, value: string);
      reply absent(id: int);
      """;

  /** Declared first, so that the other requests and replies change their positions. */
  private static final String ADDED_REQUEST =
      """
      request count(id: int, key: string) sharded by key -> counted;
      reply counted(id: int);
      """;

  private static final String ADDED_TABLE =
      """
      table counts(key: string, n: int) key (key) sharded by key;
      counts(k, 1) :+ count(_, _, k).
      counted@c(id) :~ count(c, id, _).
      """;

  private static final String RULES =
      """
      ROW(k, "rules VERSION") :+ create(_, _, k, _), !ROW(k, _).
      was_created@c(id) :~ create(c, id, k, _), !ROW(k, _).
      was_present@c(id, v) :~ create(c, id, k, _), ROW(k, v).
      found@c(id, v) :~ get(c, id, k), ROW(k, v).
      absent@c(id) :~ get(c, id, k), !ROW(k, _).
      """;

  /**
   * A version. Its rules see only the rows that have the defaults.
   *
   * @param row the literal of a key {@code $1} and a value {@code $2}
   */
  private record Version(int survives, String table, String row) {}

  private static final String RENAMED =
      """
      renames data to entries;
      table entries(bucket: string = "main", key: string, flags: int = 7, value: string)
        key (bucket, key) sharded by key;
      """;

  private static final List<Version> VERSIONS =
      List.of(
          new Version(
              1,
              "table data(key: string, value: string) key (key) sharded by key;",
              "data($1, $2)"),
          new Version(
              2,
              "table data(key: string, flags: int = 7, value: string) key (key) sharded by key;",
              "data($1, 7, $2)"),
          new Version(0, RENAMED, "entries(\"main\", $1, 7, $2)"),
          new Version(1, RENAMED, "entries(\"main\", $1, 7, $2)"));

  /** Returns one of the four versions. */
  CheckedProgram version(int number) {
    Version version = VERSIONS.get(number);
    String text =
        "program store;%n%s%sservice server survives %d {%n%s%n%s%s}"
            .formatted(
                number > 0 ? ADDED_REQUEST : "",
                HEAD,
                version.survives(),
                version.table(),
                number > 0 ? ADDED_TABLE : "",
                RULES
                    .replace("VERSION", Integer.toString(number))
                    .replaceAll("ROW\\((k), ([^)]*)\\)", version.row()));
    var checked =
        Checker.check(
            Parser.parse(program(), text).program().orElseThrow(),
            Map.of(),
            new LibraryFiles(LibraryRevision.LATEST));
    return checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics()));
  }

  private ChangingStore clients() {
    return new ChangingStore(ShardedService.RAFT, splits);
  }

  @Override
  public String program() {
    return "evolving";
  }

  @Override
  public Call next(List<Operation> own, SplittableRandom random) {
    return clients().next(own, random);
  }

  @Override
  public List<Call> last() {
    return clients().last();
  }

  @Override
  public boolean canAnswerSo(List<Operation> history) {
    return clients().canAnswerSo(history);
  }

  @Override
  public boolean answersAlike(String request) {
    return clients().answersAlike(request);
  }
}
