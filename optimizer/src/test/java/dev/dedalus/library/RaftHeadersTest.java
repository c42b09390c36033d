package dev.dedalus.library;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first comment of each file of {@code lib/raft} ends with two lists, which {@code
 * -Daccept=true} writes:
 *
 * <pre>
 * //
 * // Reads: the relations that the file reads, and that get rows from elsewhere.
 * // Provides: the relations that get rows from the file, and that are read elsewhere.
 * </pre>
 *
 * "Elsewhere" is another file, the generated rules, the including component or the runtime.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("tier-2")
class RaftHeadersTest {
  private static final Path LIBRARY = Path.of("language/src/main/resources/dev/dedalus/library");
  private static final String OUTSIDE = "outside the library";
  private static final int WIDTH = 120;

  /** Matches the lists, or else the place for them, before the first empty line. */
  private static final Pattern LISTS = Pattern.compile("(?m)(^//\\n// Reads:.*\\n(//.*\\n)*)?^\\n");

  private final Map<String, Uses> uses = new TreeMap<>();

  /** The relations of the library that some statements read, and those that they give rows. */
  private record Uses(NavigableSet<String> read, NavigableSet<String> written) {
    void add(Declaration statement) {
      switch (statement) {
        case Declaration.RuleStatement(Rule rule) -> add(rule.head().relation(), rule.body());
        case Declaration.Table table -> add(table.name(), table.until().stream().toList());
        case Declaration.Timer timer -> add(timer.name(), timer.after().stream().toList());
        case Declaration.Forget forget -> add(forget.relation(), forget.body());
        case Declaration.Delete delete -> add(delete.rows().relation(), delete.body());
        case Declaration.Fact fact -> add(fact.relation(), List.of());
        default -> {}
      }
    }

    private void add(String head, List<? extends BodyItem> body) {
      local(head).forEach(written::add);
      for (BodyItem item : body) {
        if (item instanceof BodyItem.Literal literal) {
          local(literal.relation()).forEach(read::add);
        }
      }
    }
  }

  @BeforeAll
  void findUses() {
    for (CheckedProgram program : RaftPrograms.all()) {
      for (Declaration statement : RaftPrograms.statements(program)) {
        usesOf(RaftPrograms.fileOf(statement).orElse(OUTSIDE)).add(statement);
      }
      local(program.components().getFirst().ready().orElseThrow())
          .forEach(usesOf(OUTSIDE).read()::add);
    }
    Stream.of(RaftSchema.values()).map(RaftSchema::local).forEach(usesOf(OUTSIDE).read()::add);
  }

  @ParameterizedTest
  @MethodSource("dev.dedalus.library.RaftPrograms#files")
  void theHeaderListsWhatTheFileReadsAndProvides(String file) throws IOException {
    assertTrue(uses.containsKey(file), "add a program to RaftPrograms that includes " + file);
    Uses own = usesOf(file);
    NavigableSet<String> writtenElsewhere = elsewhere(file, Uses::written);
    NavigableSet<String> readElsewhere = elsewhere(file, Uses::read);
    List<String> reads =
        own.read().stream()
            .filter(name -> writtenElsewhere.contains(name) || !own.written().contains(name))
            .toList();
    List<String> provides = own.written().stream().filter(readElsewhere::contains).toList();

    Path path = LIBRARY.resolve(file);
    String expected =
        LISTS
            .matcher(Files.readString(path))
            .replaceFirst("//\n" + list("Reads", reads) + list("Provides", provides) + "\n");
    if (Boolean.getBoolean("accept")) {
      Files.writeString(path, expected);
    }
    assertEquals(header(expected), header(Files.readString(path)), "run with -Daccept=true");
  }

  private Uses usesOf(String file) {
    return uses.computeIfAbsent(file, _ -> new Uses(new TreeSet<>(), new TreeSet<>()));
  }

  private NavigableSet<String> elsewhere(String file, Function<Uses, NavigableSet<String>> kind) {
    return uses.entrySet().stream()
        .filter(other -> !other.getKey().equals(file))
        .flatMap(other -> kind.apply(other.getValue()).stream())
        .collect(toCollection(TreeSet::new));
  }

  /** Returns the name without its prefix, or nothing if it is not a name of the library. */
  private static Stream<String> local(String name) {
    return Stream.of(name)
        .filter(one -> one.startsWith(RaftSchema.PREFIX))
        .map(one -> one.substring(RaftSchema.PREFIX.length()));
  }

  private static String list(String title, List<String> names) {
    List<String> lines = new ArrayList<>(List.of("// " + title + ":"));
    String text = names.isEmpty() ? "nothing." : String.join(", ", names) + ".";
    for (String word : text.split(" ", -1)) {
      boolean fits = lines.getLast().length() + 1 + word.length() <= WIDTH;
      lines.add((fits ? lines.removeLast() : "//  ") + " " + word);
    }
    return String.join("\n", lines) + "\n";
  }

  private static String header(String text) {
    return text.substring(0, text.indexOf("\n\n"));
  }
}
