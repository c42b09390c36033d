package dev.dedalus.cli.query;

import dev.dedalus.inputs.TypedValues;
import dev.dedalus.query.Query;
import dev.dedalus.query.TableSource;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CSV columns whose titles end with {@link #MARK}. There, an empty cell is empty text, {@code
 * \N} is an absent value, and a leading apostrophe is always an escape. An export marks only the
 * columns that an import would otherwise misread.
 *
 * <p>A column with {@link #ESCAPED_MARK} is exact too, and also has escapes within its cells. A
 * spreadsheet that expects another separator ignores the quotes, and splits the cells there.
 */
public final class ExactColumns {
  /** The end of the title of such a column. */
  public static final String MARK = ":exact";

  /** The end of the title of a column with escapes after separators. */
  public static final String ESCAPED_MARK = ":escaped";

  private static final String SEPARATOR = "(?<=[;|\\t\\r\\n])";

  /** Apostrophes before a formula count, so that escaping is reversible. */
  private static final String FORMULA = "(?=['\" ]*+[-=+@＝＋－＠])";

  private static final Pattern INNER_FORMULA = Pattern.compile(SEPARATOR + FORMULA);
  private static final Pattern INNER_ESCAPE = Pattern.compile(SEPARATOR + "'" + FORMULA);

  private static final String ABSENT = "\\N";

  /** Where files were joined, a title can start with a byte order mark, which hides its quotes. */
  private static final Pattern INSIGNIFICANT =
      Pattern.compile("[\\s\\h_\"\\ufeff-]|" + MARK + "|" + ESCAPED_MARK);

  private final Query query;
  private final Set<String> titles;
  private final List<Set<Value>> defaults;

  /** Whether a row can look like a header, because no column always has a number. */
  private final boolean isAllText;

  private final BitSet marked = new BitSet();
  private final BitSet escaped = new BitSet();
  private boolean isAscii = true;

  ExactColumns(Query query) {
    this.query = query;
    this.titles = query.names().stream().map(ExactColumns::normalized).collect(Collectors.toSet());
    this.defaults = query.names().stream().map(name -> defaults(query.program(), name)).toList();
    this.isAllText = !query.types().contains(DeclaredType.of(Type.Basic.INT));
  }

  /** Returns the form in which titles are compared. */
  public static String normalized(String title) {
    return INSIGNIFICANT.matcher(title).replaceAll("").toLowerCase(Locale.ROOT);
  }

  /** Returns the defaults of all fields and columns that a title can stand for. */
  private static Set<Value> defaults(CheckedProgram program, String title) {
    String field = normalized(title.split("\\.", -1)[0]);
    return Stream.concat(
            program.requests().stream().map(request -> request.defaults()),
            program.components().stream()
                .flatMap(one -> one.relations().values().stream())
                .map(table -> TableMigration.of(table).defaults()))
        .flatMap(all -> all.entrySet().stream())
        .filter(one -> normalized(one.getKey()).equals(field))
        .map(Map.Entry::getValue)
        .collect(Collectors.toSet());
  }

  /**
   * Finds the columns to mark. That takes a pass over the result, unless its types rule them out.
   */
  void scan(TableSource source) throws IOException {
    boolean isAllNumbers = query.types().stream().allMatch(DeclaredType.of(Type.Basic.INT)::equals);
    if (!isAllNumbers) {
      query.run(source, Query.BYTES_MAX, this::scan);
    }
  }

  private void scan(Row row) {
    for (int column = 0; column < row.arity(); column++) {
      String text = CellText.of(row.get(column), query.types().get(column));
      isAscii = isAscii && text.chars().allMatch(character -> character < 0x80);
      if (INNER_FORMULA.matcher(text).find()) {
        escaped.set(column);
      }
      if (escaped.get(column) || isAmbiguous(column, row.get(column), text)) {
        marked.set(column);
      }
    }
  }

  /** Returns whether the scanned cells read the same in every common encoding. */
  boolean isAscii() {
    return isAscii;
  }

  private boolean isAmbiguous(int column, Value value, String text) {
    DeclaredType type = query.types().get(column);
    return text.isEmpty()
        ? !CellText.parse(text, type).equals(value)
            || !defaults.get(column).stream().allMatch(value::equals)
        : resemblesTitle(text);
  }

  private boolean resemblesTitle(String text) {
    return isAllText && titles.contains(normalized(text));
  }

  private static boolean isOptional(DeclaredType type) {
    return type.kind() == DeclaredType.Kind.OPTIONAL;
  }

  /** Returns the title of any column of the result. */
  String title(int column) {
    String mark = escaped.get(column) ? ESCAPED_MARK : MARK;
    return CellText.escaped(query.names().get(column)) + (marked.get(column) ? mark : "");
  }

  /** Returns the text of a cell in any column of the result. */
  String cell(int column, Value value) {
    DeclaredType type = query.types().get(column);
    String text = CellText.of(value, type);
    if (!marked.get(column)) {
      return CellText.escaped(text);
    }
    if (isOptional(type) && type.split(value).isEmpty()) {
      return ABSENT;
    }
    String exact =
        text.startsWith("'") || text.equals(ABSENT) || resemblesTitle(text)
            ? "'" + text
            : CellText.escaped(text);
    return escaped.get(column) ? INNER_FORMULA.matcher(exact).replaceAll("'") : exact;
  }

  /** Turns a cell of a column with {@link #ESCAPED_MARK} into that of an exact column. */
  public static String unescaped(String cell) {
    return INNER_ESCAPE.matcher(cell).replaceAll("");
  }

  /**
   * Reads a cell of a marked column.
   *
   * @throws IllegalArgumentException if it is no value of the type
   */
  public static Value parse(String cell, DeclaredType type) {
    if (isOptional(type)) {
      return type.join(cell.equals(ABSENT) ? List.of() : List.of(parse(cell, type.part(0))));
    }
    if (cell.equals(ABSENT)) {
      throw new IllegalArgumentException("the value is absent, but the field is not optional");
    }
    return cell.startsWith("'")
        ? TypedValues.parse(cell.substring(1), type)
        : CellText.parse(cell, type);
  }
}
