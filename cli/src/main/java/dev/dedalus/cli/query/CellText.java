package dev.dedalus.cli.query;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.inputs.TypedValues;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Values as the cells of a CSV file. Bytes are {@code 0x} and hexadecimal digits, and a value with
 * parts is JSON.
 */
public final class CellText {
  /**
   * Text that a spreadsheet would evaluate. Leading apostrophes count, so that escaping is
   * reversible.
   */
  private static final Pattern FORMULA = Pattern.compile("'*+ *+[-=+@\\t\\r\\n＝＋－＠]");

  private static final Pattern NUMBER = Pattern.compile("([-+]?[0-9]++)(\\.0)?");
  private static final Pattern GROUPED = Pattern.compile("[-+]?[0-9]++[.,][0-9.,]++");
  private static final Pattern EXPONENT = Pattern.compile("[-+]?[0-9.,]++[eE][-+]?[0-9]++");

  /** From here on, a floating-point number cannot hold every integer. */
  private static final double ROUNDED_MIN = 0x1p53;

  private CellText() {}

  /** Returns the text of a value, which is empty for an absent one. */
  public static String of(Value value, DeclaredType type) {
    if (type.kind() == DeclaredType.Kind.OPTIONAL) {
      return type.split(value).stream().findFirst().map(one -> of(one, type.part(0))).orElse("");
    }
    if (type.isPlain() && value instanceof Value.BytesValue bytes) {
      return "0x" + HexFormat.of().formatHex(bytes.array());
    }
    JsonNode json = JsonValues.write(value, type);
    return json.isTextual() ? json.textValue() : json.toString();
  }

  /** Puts an apostrophe before text that a spreadsheet would evaluate. */
  static String escaped(String text) {
    return FORMULA.matcher(text).lookingAt() ? "'" + text : text;
  }

  /**
   * Reads a cell, and removes the apostrophe of an escaped one.
   *
   * @throws IllegalArgumentException if it is no value of the type
   */
  public static Value parse(String cell, DeclaredType type) {
    if (type.kind() == DeclaredType.Kind.OPTIONAL) {
      return type.join(cell.isEmpty() ? List.of() : List.of(parse(cell, type.part(0))));
    }
    if (type.kind() != DeclaredType.Kind.BASIC) {
      return type.isCollection() && cell.isBlank()
          ? type.join(List.of())
          : JsonValues.read(json(cell), type, JsonValues::read);
    }
    String word =
        switch ((Type.Basic) type.stored()) {
          case INT -> integer(cell.strip());
          case BOOL -> cell.toLowerCase(Locale.ROOT);
          default ->
              cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
        };
    return TypedValues.parse(word, type);
  }

  /**
   * Returns the plain digits of an integer. Data frames write {@code 1200.0} in a column with gaps.
   */
  private static String integer(String cell) {
    Matcher number = NUMBER.matcher(cell);
    if (number.matches()) {
      if (number.group(2) != null && Math.abs(Double.parseDouble(cell)) >= ROUNDED_MIN) {
        throw new IllegalArgumentException(
            "expected int; a number of this size with a decimal point may have been rounded");
      }
      return number.group(1).replaceFirst("^\\+?(-?)0*(?=.)", "$1");
    }
    if (GROUPED.matcher(cell).matches()) {
      throw new IllegalArgumentException(
          "expected int, in plain digits; a point or a comma can mean thousands or a fraction");
    }
    if (EXPONENT.matcher(cell).matches()) {
      throw new IllegalArgumentException(
          "expected int, in plain digits; a number with an exponent may have been rounded");
    }
    return cell;
  }

  /**
   * Parses JSON as strictly as a router does.
   *
   * @throws IllegalArgumentException if the text is not JSON
   */
  public static JsonNode json(String text) {
    try {
      return Json.MAPPER
          .reader()
          .with(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY,
              DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .readTree(text);
    } catch (JsonProcessingException wrong) {
      throw new IllegalArgumentException("invalid JSON: " + wrong.getOriginalMessage(), wrong);
    }
  }
}
