package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The functions on strings. Positions count code points from 0, and each call takes linear time.
 */
public record StringFunction(Kind kind) implements GenericFunction {
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");

  /** The functions; programs write their names in lower case. */
  public enum Kind {
    /** {@code lower(text)}: each character in lower case, in no language. */
    LOWER,
    /** {@code trim(text)}: without the white space at both ends. */
    TRIM,
    /**
     * {@code substring(text, from, to)}: without the character at {@code to}. Positions are clamped
     * to the text.
     */
    SUBSTRING,
    /** {@code index_of(text, part)}: the position of the first occurrence, or -1. */
    INDEX_OF,
    /** {@code to_string(number)}: in decimal digits. */
    TO_STRING,
    /** {@code to_int(text)}: no value unless the text is a decimal number of 64 bits. */
    TO_INT
  }

  @Override
  public String name() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the types of the arguments. */
  public List<Type> argumentTypes() {
    return switch (kind) {
      case LOWER, TRIM, TO_INT -> List.of(Type.Basic.STRING);
      case SUBSTRING -> List.of(Type.Basic.STRING, Type.Basic.INT, Type.Basic.INT);
      case INDEX_OF -> List.of(Type.Basic.STRING, Type.Basic.STRING);
      case TO_STRING -> List.of(Type.Basic.INT);
    };
  }

  @Override
  public List<Optional<Type>> arguments() {
    return argumentTypes().stream().map(Optional::of).toList();
  }

  @Override
  public List<Type> results() {
    return List.of(
        kind == Kind.INDEX_OF || kind == Kind.TO_INT ? Type.Basic.INT : Type.Basic.STRING);
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    return Optional.of(results().getFirst()).filter(_ -> arguments.equals(argumentTypes()));
  }

  @Override
  public String takes() {
    return argumentTypes().stream().map(Type::toString).collect(Collectors.joining(", "));
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    String text =
        kind == Kind.TO_STRING
            ? arguments.getFirst().toString()
            : Arguments.string(this, arguments.getFirst());
    Value result =
        switch (kind) {
          // String.toLowerCase takes quadratic time on some Greek and Turkish texts.
          case LOWER ->
              Value.of(
                  text.codePoints()
                      .map(Character::toLowerCase)
                      .collect(
                          StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                      .toString());
          case TRIM -> Value.of(text.strip());
          case SUBSTRING -> {
            int from = offset(text, arguments.get(1));
            yield Value.of(text.substring(from, Math.max(from, offset(text, arguments.get(2)))));
          }
          case INDEX_OF -> Value.of(indexOf(text, Arguments.string(this, arguments.getLast())));
          case TO_STRING -> Value.of(text);
          case TO_INT -> number(text);
        };
    return Optional.ofNullable(result).map(List::of);
  }

  private static int offset(String text, Value position) {
    return text.offsetByCodePoints(
        0,
        Math.clamp(((Value.IntValue) position).value(), 0, text.codePointCount(0, text.length())));
  }

  private static @Nullable Value number(String text) {
    try {
      return NUMBER.matcher(text).matches() ? Value.of(Long.parseLong(text)) : null;
    } catch (NumberFormatException tooLarge) {
      return null;
    }
  }

  /**
   * Knuth-Morris-Pratt, because a client could make {@link String#indexOf(String)} take quadratic
   * time.
   */
  private static int indexOf(String text, String part) {
    int[] borders = new int[part.length() + 1];
    for (int at = 1; at < part.length(); at++) {
      borders[at + 1] = extended(part, borders, borders[at], part.charAt(at));
    }
    int matched = 0;
    int end = 0;
    while (matched < part.length() && end < text.length()) {
      matched = extended(part, borders, matched, text.charAt(end++));
    }
    return matched == part.length() ? text.codePointCount(0, end - matched) : -1;
  }

  private static int extended(String part, int[] borders, int matched, char next) {
    int length = matched;
    while (length > 0 && part.charAt(length) != next) {
      length = borders[length];
    }
    return part.charAt(length) == next ? length + 1 : 0;
  }
}
