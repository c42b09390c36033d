package dev.dedalus.cli.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputFileTest {
  private static final DeclaredType HOME =
      DeclaredType.record(
          List.of("city", "floor"),
          List.of(
              DeclaredType.of(Type.Basic.STRING),
              DeclaredType.collection(
                  DeclaredType.Kind.OPTIONAL, DeclaredType.of(Type.Basic.INT))));
  private static final RequestForm FORM =
      new RequestForm(
          "add",
          List.of(
              new Field("full_name", Type.Basic.STRING),
              new Field("zip", Type.Basic.INT),
              new Field("paid", Type.Basic.BOOL),
              new Field("home", HOME.stored())),
          List.of("added"));
  private static final FieldDetails DETAILS =
      new FieldDetails(
          Map.of("home", HOME),
          Map.of("paid", Value.of(false)),
          false,
          Optional.empty(),
          true,
          FieldDetails.OK);
  private static final String HEADER = "full_name,zip,paid,home.city\n";
  private static final String CLEAN = HEADER + "\"Zoë, A\",123,true,Köln\n=1,-4,,York\n";

  @TempDir private Path directory = Path.of("");

  private InputFile file(byte[] bytes, Charset encoding, String... ignored) throws IOException {
    return new InputFile(
        Files.write(directory.resolve("rows"), bytes), encoding, List.of(ignored), false);
  }

  private InputFile.Summary scan(String text, String... ignored) throws IOException {
    return file(text.getBytes(UTF_8), UTF_8, ignored).scan(FORM, DETAILS);
  }

  private List<String> rows(String text) throws IOException {
    List<String> rows = new ArrayList<>();
    try (RowReader reader = file(text.getBytes(UTF_8), UTF_8).open(FORM, DETAILS)) {
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        InputRow row = next.get();
        try {
          rows.add(row.line() + " " + row.fields().get());
        } catch (IllegalArgumentException invalid) {
          rows.add(row.line() + " " + invalid.getMessage());
        }
      }
    }
    return rows;
  }

  @Test
  void aCleanFileGivesItsRowsAndTheDefaults() throws IOException {
    assertLinesMatch(
        List.of("2 \\(\"Zoë, A\", 123, true, \\(\"Köln\", ..\\)\\)", "3 \\(\"=1\", -4, false, .*"),
        rows(CLEAN));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\ufeffFull Name;ZIP;Paid;Home.City\r\nZoë, A;00123;TRUE;Köln\r\n;;;\r\n\r\n'=1; -4 ;FALSE;York",
        """
        sep=;
        "Users" by zip, 2026;;
        ;zip;
        ;full-name;zip;paid;home.city;
        ;Zoë, A;123;true;Köln;
        ;=1;-4;;York;
        """,
        "zip\tfull_name\thome.city\tpaid\thome.floor\r123\tZoë, A\tKöln\tTrue\t\r-4\t=1\tYork\t\t\r",
"""
\ufeff{"full_name": "Zoë, A", "zip": 123, "paid": true, "home": {"city": "Köln"}}

{"zip": -4.0, "full_name": "=1", "home": {"city": "York", "floor": null}}\
"""
      })
  void aSavedFileGivesTheRequestsOfACleanOne(String text) throws IOException {
    assertEquals(scan(CLEAN), scan(text));
  }

  @Test
  void quotedBlankTextIsARowOnlyIfItFitsTheRequest() throws IOException {
    RequestForm names = new RequestForm("add", FORM.fields().subList(0, 1), List.of("added"));
    byte[] exported = "full_name\n\"\"\n\n\" \"\na\n\n".getBytes(UTF_8);

    assertEquals(3, file(exported, UTF_8).scan(names, FieldDetails.NONE).rows());
    assertEquals(scan(CLEAN), scan(CLEAN + "\"\",\"\",\"\",\"\"\n \n"));
  }

  @Test
  void aRecordWhoseCellsAreAllEmptyGetsItsDefault() {
    List<String> header = List.of("full_name", "zip", "paid", "home.city", "home.floor");
    Row given =
        new CsvColumns(FORM, DETAILS, header, List.of())
            .read(List.of("a", "1", "true", "York", "2"));
    FieldDetails details =
        new FieldDetails(
            Map.of("home", HOME),
            Map.of("home", given.values().getLast()),
            false,
            Optional.empty(),
            true,
            FieldDetails.OK);
    CsvColumns columns = new CsvColumns(FORM, details, header, List.of());

    assertEquals(given, columns.read(List.of("a", "1", "true", "", "")));
    assertNotEquals(given, columns.read(List.of("a", "1", "true", "", "2")));
  }

  @Test
  void otherEncodingsNeedAMarkOrTheirName() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    assertEquals(
        scan(CLEAN),
        file(("\ufeff" + CLEAN).getBytes(StandardCharsets.UTF_16LE), UTF_8).scan(FORM, DETAILS));
    assertEquals(scan(CLEAN), file(CLEAN.getBytes(windows), windows).scan(FORM, DETAILS));
    assertRefused(
        "line 5002 is not valid UTF-8",
        () ->
            file((HEADER + "a,1,,b\n".repeat(5_000) + "ö,1,,b").getBytes(windows), UTF_8)
                .scan(FORM, DETAILS));
  }

  @Test
  void aWrongRowNamesTheLineWhereItStarts() throws IOException {
    assertLinesMatch(
        List.of(
            "3 zip: expected int.*",
            "6 a value has no column.*",
            "7 the row has fewer cells.*",
            "8 zip: expected int.*",
            "9 zip: expected int.*"),
        rows(
            "Title\n"
                + HEADER
                + "\"a\nb\",1.000,,c\n\na,b,1,,c\na,1\na,1E+15,,c\na,9223372036854775808,,c"));
    assertLinesMatch(
        List.of("1 invalid JSON.*", "2 expected a JSON object", "3 add has no field zap.*"),
        rows("{\"zip\": 1, \"zip\": 2}\n[]\n{\"zap\": 1}"));
  }

  @Test
  void aWrongStructureIsRefusedAsAWhole() throws IOException {
    assertRefused("\"payd\" is no field", () -> scan(CLEAN.replace("paid", "payd")));
    assertEquals(2, scan(CLEAN.replace("paid", "payd"), "PAYD").rows());
    assertRefused("the column home.city is missing", () -> scan("full_name,zip,home.floor\n"));
    assertRefused("several columns give zip", () -> scan("ZIP," + CLEAN));
    assertRefused(
        "line 4 has a misplaced or missing quote", () -> scan(CLEAN + "\"a,1,,b\nc,1,,d\n"));
    assertRefused(
        "line 4 exceeds 8 MiB",
        () -> scan(CLEAN + "\"" + "a,1,,b\n".repeat(TextInput.ROW_CHARS_MAX / 6)));
    assertEquals(scan(CLEAN), scan("title\n".repeat(InputFile.HEADER_LINES_MAX - 1) + CLEAN));
    assertRefused(
        "with a header", () -> scan("title\n".repeat(InputFile.HEADER_LINES_MAX) + CLEAN));
    assertRefused("workbook", () -> scan("PK\3\4"));
  }

  private List<String> warnings(String text) throws IOException {
    return file(text.getBytes(UTF_8), UTF_8).warnings(FORM, DETAILS);
  }

  @Test
  void anExtraCellIsAnErrorUnlessEveryRowEndsWithASeparator() throws IOException {
    String header = "zip,full_name,home.city,paid\n";
    assertLinesMatch(
        List.of("2 the row has 5 cells, but the header has 4.*", "3 \\(\"Alpha.*"),
        rows(header + "2,Beta, Ltd,Leeds,\n1,Alpha,York,\n"));
    assertLinesMatch(List.of("2 the row has 5 cells.*"), rows(header + "2,Beta, Ltd,,\n"));
    String trailing = header + "1,a,b,,\n2,Beta,Ltd,,,\n3,a,b,,\n";
    assertLinesMatch(List.of("2 \\(.*", "3 the row has 6 cells.*", "4 \\(.*"), rows(trailing));
    assertLinesMatch(List.of("every row has more cells.*"), warnings(trailing));
  }

  @Test
  void aTrailingSeparatorHidesNoMissingCell() throws IOException {
    String header = "zip,full_name,home.city,paid,\n";
    assertLinesMatch(
        List.of("2 \\(.*", "3 \\(.*", "4 the row has 4 cells, but the header has 5", "5 \\(.*"),
        rows(header + "1,a,York,true,\n2,b,Hull,,\n3,Leeds,true,\n4,d,Bath,true\n"));
    assertLinesMatch(List.of("2 \\(.*", "3 \\(.*"), rows(header + "1,a,York,\n2,b,Hull,\n"));
  }

  @Test
  void aTextThatResemblesTheOnlyTitleIsARow() throws IOException {
    RequestForm form =
        new RequestForm("add", List.of(new Field("word", Type.Basic.STRING)), List.of("added"));
    FieldDetails details =
        new FieldDetails(Map.of(), Map.of(), false, Optional.empty(), true, FieldDetails.OK);
    assertEquals(2, file("word\napple\nWord\n".getBytes(UTF_8), UTF_8).scan(form, details).rows());
    assertRefused(
        "line 3 is a second header",
        () -> file("word\napple\nword\n".getBytes(UTF_8), UTF_8).scan(form, details));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        HEADER,
        "full_name,zip,paid,home.city,home.floor\n",
        "\ufeff\"Zip\",home.city,Full Name\n",
        "full_name,zip,paid,town\n"
      })
  void aSecondHeaderIsRefusedWithItsLine(String second) {
    assertRefused("line 4 is a second header", () -> scan(CLEAN + second + "a,1,,b\n"));
    assertRefused("line 54 is a second header", () -> scan(CLEAN + "a,1,,b\n".repeat(50) + second));
  }

  @Test
  void noLineAboveAHeaderIsSkippedSilently() throws IOException {
    assertRefused("header at line 1", () -> scan("full_name,zip\na,1\n" + CLEAN));
    assertRefused(
        "line 1 is a valid row", () -> requireUnambiguous("a,1,,b\n" + CLEAN, DETAILS, false));
    for (String title : List.of("People\n", "People,,,\n", "Exported,today\n")) {
      requireUnambiguous(title + CLEAN, DETAILS, false);
      assertLinesMatch(List.of("the header is at line 2.*"), warnings(title + CLEAN));
    }
    assertEquals(List.of(), warnings("sep=,\n" + CLEAN + "zip,1,,paid\n"));
  }

  @Test
  void aDataFrameLoadsWithoutItsIndex() throws IOException {
    String frame = "," + HEADER + "0,\"Zoë, A\",123.0,True,Köln\n1,=1,-4.0,False,York\n";
    assertEquals(scan(CLEAN), scan(frame, ""));
    assertTrue(rows(frame).getFirst().contains("--ignore ''"));
  }

  @Test
  void anAmbiguousNumberIsShownAndExplained() throws IOException {
    assertLinesMatch(
        List.of(
            "2 zip: .*thousands.*\"1.000\"",
            "3 zip: .*rounded.*\"1.2E\\+11\"",
            "4 zip: .*rounded.*",
            "5 .* 9007199254740991, .*",
            "6 .*\"x{60}...\""),
        rows(
            HEADER
                + "a,1.000,,b\na,1.2E+11,,b\na,9007199254740992.0,,b\na,9007199254740991.0,,b\na,"
                + "x".repeat(99)
                + ",,b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {",", "\t"})
  void spacesOutsideQuotesAreReportedAndCanBeTrimmed(String separator) throws IOException {
    String typed =
        "zip| paid| full_name| home.city\n1|| a| Lyon\n2| true| \" b, c\"| d \n"
            .replace("|", separator);
    assertLinesMatch(
        List.of("line 2 has spaces around cells, as in \" a\".*--trim.*"), warnings(typed));
    InputFile trimmed =
        new InputFile(Files.writeString(directory.resolve("typed"), typed), UTF_8, List.of(), true);
    String meant = HEADER + "a, 1,,Lyon\n\" b, c\",2,true,d\n";
    assertEquals(scan(meant), trimmed.scan(FORM, DETAILS));
    assertEquals(List.of(), trimmed.warnings(FORM, DETAILS));
    assertEquals(List.of(), warnings(meant));
  }

  @Test
  void quotedEmptyTextGivesTheDefaultOnlyIfItCanMeanNothingElse() throws IOException {
    String quoted = CLEAN.replace(",,", ",\"\",");
    assertEquals(scan(CLEAN), scan(quoted));
    requireUnambiguous(quoted, DETAILS, false);
    FieldDetails named =
        new FieldDetails(
            Map.of("home", HOME),
            Map.of("full_name", Value.of("nobody")),
            false,
            Optional.empty(),
            true,
            FieldDetails.OK);
    String empty = HEADER + ",1,true,a\n\"\",2,true,b\n";
    assertRefused("line 3 has \"\" in column 1", () -> requireUnambiguous(empty, named, false));
    requireUnambiguous(empty, named, true);
    requireUnambiguous(empty.replace("name", "name:exact"), named, false);
    assertLinesMatch(
        List.of("2 full_name: the value is absent.*"),
        rows(HEADER.replace("name", "name:exact") + "\\N,1,,b"));
  }

  private void requireUnambiguous(String text, FieldDetails details, boolean usesDefaults)
      throws IOException {
    file(text.getBytes(UTF_8), UTF_8).requireUnambiguous(FORM, details, usesDefaults);
  }

  private static void assertRefused(String part, Executable read) {
    String message = assertThrows(IOException.class, read).toString();
    assertTrue(message.contains(part), message);
  }
}
