package dev.dedalus.library;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Apart from channels and timers, revision 6 of {@code lib/raft} is revision 5 with other names for
 * variables, constants and volatile relations. The checker has removed the notation of both.
 */
@Tag("tier-2")
class RaftRenamingTest {
  private static final LibraryRevision BEFORE = new LibraryRevision(5);
  private static final LibraryRevision AFTER = new LibraryRevision(6);

  /** The files of channels and timers, whose rules differ. */
  private static final Set<String> BACKGROUND =
      Stream.of("background", "courier", "deliveries", "parking", "reviews", "rounds")
          .map(name -> RaftPrograms.FOLDER + name + ".ded")
          .collect(toSet());

  /** Each line has a name of revision 5, a space, and the name in revision 6. */
  private static final Path RENAMED =
      Path.of("src/test/resources/dev/dedalus/library/raft-renamed-in-6.txt");

  /** Matches the names of the library, except those of its functions. */
  private static final Pattern NAME = Pattern.compile("(?<![\\w:])raft::(\\w+)(?![\\w:])");

  @ParameterizedTest
  @MethodSource("dev.dedalus.library.RaftPrograms#withoutBackground")
  void theStatementsAreEqualUpToRenaming(String name) throws IOException {
    Map<String, String> renamed = renamed();
    List<String> expected =
        statements(RaftPrograms.checked(name, BEFORE)).stream()
            .map(line ->
                NAME.matcher(line)
                    .replaceAll(old -> "raft::" + renamed.getOrDefault(old.group(1), old.group(1))))
            .toList();

    assertIterableEquals(expected, statements(RaftPrograms.checked(name, AFTER)));
  }

  @Test
  void theComparedProgramsIncludeAllOtherFiles() {
    Set<String> unused = new TreeSet<>(RaftPrograms.files());
    unused.removeAll(comparedFiles());

    assertEquals(BACKGROUND, unused);
  }

  /** Two relations with one name would share their rows. */
  @Test
  void theRenamingIsOneToOne() throws IOException {
    Map<String, String> renamed = renamed();
    Set<String> old =
        RaftPrograms.all(BEFORE).stream()
            .flatMap(program -> NAME.matcher(Printer.print(program.source())).results())
            .map(name -> name.group(1))
            .collect(toSet());

    assertEquals(List.of(), renamed.keySet().stream().filter(one -> !old.contains(one)).toList());
    assertEquals(List.of(), renamed.values().stream().filter(old::contains).toList());
    assertEquals(renamed.size(), Set.copyOf(renamed.values()).size());
  }

  @Test
  void noDurableTableAndNoMessageIsRenamed() throws IOException {
    Set<String> renamed = renamed().keySet();
    for (CheckedProgram program : RaftPrograms.all(BEFORE)) {
      List<String> released = new ArrayList<>(program.globals().keySet());
      released.addAll(program.components().getFirst().keeps().orElseThrow());

      assertEquals(
          List.of(), renamed.stream().filter(one -> released.contains("raft::" + one)).toList());
    }
  }

  private static Map<String, String> renamed() throws IOException {
    return Files.readAllLines(RENAMED).stream()
        .map(line -> line.split(" "))
        .collect(toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static Set<String> comparedFiles() {
    return RaftPrograms.withoutBackground().stream()
        .flatMap(name -> RaftPrograms.statements(RaftPrograms.checked(name, AFTER)).stream())
        .flatMap(statement -> RaftPrograms.fileOf(statement).stream())
        .collect(toSet());
  }

  /** Returns the lines of the program, in their order, with numbered variables. */
  private static List<String> statements(CheckedProgram program) {
    Set<String> constants = new TreeSet<>(program.parameters().keySet());
    program
        .source()
        .declarations(Declaration.Const.class)
        .forEach(one -> constants.add(one.name()));
    return program.source().declarations().stream()
        .filter(one -> !(one instanceof Declaration.Test))
        .map(one -> numbered(one, constants))
        .flatMap(one -> Printer.print(one).lines())
        .toList();
  }

  private static Declaration numbered(Declaration statement, Set<String> constants) {
    Map<String, String> numbers = new HashMap<>();
    return switch (statement) {
      case Declaration.Component component ->
          component.withBody(
              component.body().stream().map(one -> numbered(one, constants)).toList());
      case Declaration.RuleStatement(Rule rule) ->
          new Declaration.RuleStatement(
              TermTree.map(
                  rule,
                  leaf ->
                      leaf instanceof Term.Variable(var name, var span) && !constants.contains(name)
                          ? new Term.Variable(
                              numbers.computeIfAbsent(name, _ -> "v" + numbers.size()), span)
                          : leaf));
      default -> statement;
    };
  }
}
