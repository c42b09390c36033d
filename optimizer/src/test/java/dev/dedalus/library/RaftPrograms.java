package dev.dedalus.library;

import dev.dedalus.plan.Programs;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Programs that together include every file of {@code lib/raft}, and use every generator. */
final class RaftPrograms {
  static final String FOLDER = "lib/raft/";

  /** A {@code service} that has neither reads nor time nor keys. */
  private static final String TALLY =
      """
      program tally;
      request add(n: int) -> added;
      reply added();
      service server {
        table total(one: int, n: int) key (one) init (1, 0);
        total{one, n: m + n} :+ add{n}, total{one, n: m}.
        added{} :~ add{}.
      }
      """;

  /** A {@code service} whose command and read wait for a time, as well as for a change. */
  private static final String GATE =
      """
      program gate;
      request close(name: string, end: int) sharded by name -> done;
      request pass(name: string) sharded by name -> done, otherwise closed waits;
      request peek(name: string) sharded by name -> done, otherwise closed waits;
      reply done();
      reply closed();
      service server {
        table gates(name: string, end: int) key (name) sharded by name;
        gates{name, end} :+ close{name, end}.
        done{} :~ close{}.
        opens(name) :- pass{name}, gates{name, end}, now(t), end <= t.
        delete gates{name} :+ opens(name).
        done{} :~ opens(_).
        done{} :~ peek{name}, gates{name, end}, now(t), end <= t.
      }
      """;

  private RaftPrograms() {}

  /** Returns all programs. */
  static List<CheckedProgram> all() {
    return Stream.of("raft", "store", "queue", "bank", "scores", "cache", "tally", "gate", "relay")
        .map(RaftPrograms::checked)
        .toList();
  }

  private static CheckedProgram checked(String name) {
    String text =
        switch (name) {
          case "tally" -> TALLY;
          case "gate" -> GATE;
          default -> ProgramLibrary.text(name).orElseGet(() -> Services.text(name));
        };
    CheckResult checked = Programs.checkOnce(text, Map.of(), LibraryRevision.LATEST);
    return checked.program().orElseThrow(() -> new AssertionError(checked.diagnostics()));
  }

  /** Returns the paths of the files. */
  static List<String> files() {
    return ProgramLibrary.files().stream().filter(file -> file.startsWith(FOLDER)).toList();
  }

  /** Returns the statements of a program's only component. */
  static List<Declaration> statements(CheckedProgram program) {
    return program.source().declarations(Declaration.Component.class).getFirst().body();
  }

  /** Returns the path of the library's file that has a statement. */
  static Optional<String> fileOf(Declaration statement) {
    return statement
        .span()
        .included()
        .map(IncludedText::name)
        .map(name -> name.replace("library:", ""));
  }
}
