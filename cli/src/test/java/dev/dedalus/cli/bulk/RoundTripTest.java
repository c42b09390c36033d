package dev.dedalus.cli.bulk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.Golden;
import dev.dedalus.cli.query.ResultWriter;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.history.Seeds;
import dev.dedalus.history.TestSeeds;
import dev.dedalus.query.Query;
import dev.dedalus.query.QueryTable;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import reads the rows that an export has written. */
class RoundTripTest {
  private static final TestSeeds SEEDS = TestSeeds.of("round-trip", 1, 3_000).withQuickCount(100);
  private static final List<String> BASIC =
      List.of("int", "bool", "string", "string", "bytes", "node", "client");
  private static final List<String> WITH_DEFAULTS =
      List.of(
          "string = \"x\"",
          "string? = {\"x\"}",
          "int? = {1}",
          "set<int> = {1}",
          "string = \"\"",
          "string?");
  private static final List<String> PIECES =
      List.of(
          "",
          " ",
          "\t",
          "\r",
          "\n",
          "\"",
          "'",
          ",",
          ";",
          "|",
          "=",
          "-",
          "\\N",
          "\\",
          "null",
          "0x",
          "1.0",
          "{",
          "c0",
          "C_1",
          ":exact",
          ":escaped",
          ";=",
          "\n'-",
          "\nc0,c1\n",
          "\0",
          "\u0085",
          "\u2028",
          "\ufdd0",
          "\ufeff",
          "\ufffd",
          "\ufffe",
          "\uffff",
          "\ud800\udc00",
          "é");

  @TempDir private Path directory = Path.of("");

  @Test
  void randomTablesSurviveBothFormats() throws IOException {
    check(SEEDS.quick());
  }

  @Test
  @Tag("slow-rewrites")
  void randomTablesSurviveWithAllSeeds() throws IOException {
    for (Seeds seeds : SEEDS.slow()) {
      check(seeds);
    }
  }

  @Test
  void onlyAColumnThatWouldBeMisreadIsMarked() throws IOException {
    Query query = query("k: int, role: string = \"editor\", nick: string?, note: string");
    Row plain = Row.of(Value.of(1), Value.of("\\N"), new Value.SetValue(List.of()), Value.of(""));
    Row empty =
        Row.of(Value.of(2), Value.of(""), new Value.SetValue(List.of(Value.of(""))), Value.of(""));
    assertEquals(
        List.of("\"k\",\"role\",\"nick\",\"note\"", "1,\"\\N\",\"\",\"\""),
        Files.readAllLines(export(query, List.of(plain), ResultWriter.Format.csv)));
    Path stored = Golden.FOLDER.resolve("bulk/exact-columns.csv");
    assertEquals(
        Files.readAllLines(stored),
        Files.readAllLines(export(query, List.of(plain, empty), ResultWriter.Format.csv)));
    assertEquals(List.of(plain, empty), load(query.program(), stored));
  }

  @Test
  void textBeyondAsciiAnnouncesItsEncoding() throws IOException {
    Query query = query("k: int, note: string");
    List<Row> rows = List.of(Row.of(Value.of(1), Value.of("Zoë")));
    Path file = export(query, rows, ResultWriter.Format.csv);
    assertEquals(List.of("\ufeff\"k\",\"note\"", "1,\"Zoë\""), Files.readAllLines(file));
    assertEquals(rows, load(query.program(), file));
  }

  @Test
  void noSeparatorTurnsAPartOfATextIntoAFormula() throws IOException {
    Query query = query("k: int, note: string");
    List<Row> rows =
        Stream.of("a;=1+1;", "a\t@x", "a|+1", "a; \"=1\"", "a;'=1", "=1;-2", "a;b")
            .map(text -> Row.of(Value.of(1), Value.of(text)))
            .toList();
    Path stored = Golden.FOLDER.resolve("bulk/escaped-columns.csv");
    assertEquals(
        Files.readAllLines(stored),
        Files.readAllLines(export(query, rows, ResultWriter.Format.csv)));
    assertEquals(rows, load(query.program(), stored));

    Path lines =
        export(
            query, List.of(Row.of(Value.of(1), Value.of("a\r\n=1\r=2"))), ResultWriter.Format.csv);
    assertEquals(List.of("1,\"a", "'=1", "'=2\""), Files.readAllLines(lines).subList(1, 4));
  }

  private void check(Seeds seeds) throws IOException {
    for (long seed : seeds) {
      SplittableRandom random = new SplittableRandom(seed);
      String columns =
          IntStream.range(0, random.nextInt(1, 5))
              .mapToObj(i ->
                  "c"
                      + i
                      + ": "
                      + (random.nextInt(3) == 0 ? pick(WITH_DEFAULTS, random) : type(2, random)))
              .collect(Collectors.joining(", "));
      Query query = query(columns);
      List<Row> rows =
          Stream.generate(
                  () -> Row.of(query.types().stream().map(type -> value(type, random)).toList()))
              .limit(random.nextInt(30))
              .toList();
      for (ResultWriter.Format format :
          List.of(ResultWriter.Format.csv, ResultWriter.Format.json)) {
        Path file = export(query, rows, format);
        String place = "seed " + seed + ", " + format + ", " + columns;
        assertEquals(rows, assertDoesNotThrow(() -> load(query.program(), file), place), place);
      }
    }
  }

  private static Query query(String columns) throws IOException {
    String text =
        "program p; request put(id: int, %s); component c { table t(%s); seen() :- put{}. }"
            .formatted(columns, columns);
    var checked = Checker.checkForErrors(Parser.parse("p", text).program().orElseThrow(), Map.of());
    CheckedProgram program =
        checked.program().orElseThrow(() -> new AssertionError(text + checked.diagnostics()));
    return Query.of("t", program, QueryTable.of(program));
  }

  private Path export(Query query, List<Row> rows, ResultWriter.Format format) throws IOException {
    Path file = directory.resolve("export");
    try (OutputStream out = Files.newOutputStream(file)) {
      ResultWriter.print(
          query,
          (_, sink) -> {
            for (Row row : rows) {
              sink.add(row);
            }
          },
          format,
          out);
    }
    return file;
  }

  private static List<Row> load(CheckedProgram program, Path file) throws IOException {
    RequestForm form = ProgramCatalogue.of(program).request("put");
    FieldDetails details = ProgramCatalogue.details(program).getOrDefault("put", FieldDetails.NONE);
    InputFile input = new InputFile(file, StandardCharsets.UTF_8, List.of(), false);
    assertEquals(List.of(), input.warnings(form, details));
    input.requireUnambiguous(form, details, false);
    List<Row> rows = new ArrayList<>();
    try (RowReader reader = input.open(form, details)) {
      for (var row = reader.next(); row.isPresent(); row = reader.next()) {
        rows.add(row.get().fields().get());
      }
    }
    return rows;
  }

  private static String type(int depth, SplittableRandom random) {
    String type =
        switch (depth == 0 ? -1 : random.nextInt(10)) {
          case 0 -> "set<" + type(depth - 1, random) + ">";
          case 1 -> "list<" + type(depth - 1, random) + ">";
          case 2 -> "(" + type(depth - 1, random) + ", " + type(depth - 1, random) + ")";
          case 3 -> "{a: " + type(depth - 1, random) + ", b: " + type(depth - 1, random) + "}";
          case 4 -> "{a: " + type(depth - 1, random) + "}";
          default -> pick(BASIC, random);
        };
    return random.nextInt(3) == 0 ? type + "?" : type;
  }

  private static Value value(DeclaredType type, SplittableRandom random) {
    if (type.kind() != DeclaredType.Kind.BASIC) {
      int parts =
          type.isCollection()
              ? random.nextInt(type.kind() == DeclaredType.Kind.OPTIONAL ? 2 : 4)
              : type.parts().size();
      return type.join(
          IntStream.range(0, parts).mapToObj(i -> value(type.part(i), random)).toList());
    }
    String text =
        Stream.generate(() -> pick(PIECES, random))
            .limit(random.nextInt(4))
            .collect(Collectors.joining());
    return switch ((Type.Basic) type.stored()) {
      case INT ->
          Value.of(
              pick(List.of(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong()), random));
      case BOOL -> Value.of(random.nextBoolean());
      case STRING -> Value.of(text);
      case BYTES -> Value.BytesValue.wrap(text.getBytes(StandardCharsets.UTF_16LE));
      case NODE -> pick(List.of(Value.NodeValue.NOBODY, new Value.NodeValue("c", 0)), random);
      case CLIENT ->
          pick(
              List.of(
                  Value.ClientValue.NOBODY,
                  new Value.ClientValue(random.nextLong(), random.nextLong())),
              random);
    };
  }

  private static <T> T pick(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
