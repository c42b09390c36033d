package dev.dedalus.router.http;

import java.util.List;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses how long an HTTP client is willing to wait for a reply. */
final class RequestTimeout {
  private static final Pattern DURATION = Pattern.compile("([0-9]{1,9})(ms|s|m)");
  private static final Pattern PREFERENCE =
      Pattern.compile("(?:^|[,;\\s])wait\\s*=\\s*\"?([0-9]{1,6})\"?(?:$|[,;\\s])");

  private RequestTimeout() {}

  /**
   * Parses a duration such as {@code 500ms}, {@code 2s} or {@code 1m} to milliseconds; empty if the
   * text is invalid or the duration is zero.
   */
  static OptionalLong ofDuration(String text) {
    Matcher matcher = DURATION.matcher(text);
    if (!matcher.matches()) {
      return OptionalLong.empty();
    }
    long number = Long.parseLong(matcher.group(1));
    long unit =
        switch (matcher.group(2)) {
          case "ms" -> 1;
          case "s" -> 1_000;
          default -> 60_000;
        };
    return number == 0 ? OptionalLong.empty() : OptionalLong.of(number * unit);
  }

  /** Returns a pattern for JSON Schema that matches the durations up to a limit. */
  static String pattern(long millisMax) {
    StringJoiner units = new StringJoiner("|", "^(", ")$");
    for (String unit : List.of("ms", "s", "m")) {
      long max = millisMax / ofDuration("1" + unit).orElseThrow();
      if (max > 0) {
        units.add(numbersUpTo(Long.toString(max)) + unit);
      }
    }
    return units.toString();
  }

  /** Matches the positive numbers that are shorter, are lower at some digit, or are equal. */
  private static String numbersUpTo(String max) {
    StringJoiner numbers = new StringJoiner("|", "(", ")");
    if (max.length() > 1) {
      numbers.add("[1-9][0-9]{0," + (max.length() - 2) + "}");
    }
    for (int i = 0; i < max.length(); i++) {
      int lowest = i == 0 ? 1 : 0;
      int highest = max.charAt(i) - '1';
      int rest = max.length() - i - 1;
      if (lowest <= highest) {
        numbers.add(
            max.substring(0, i)
                + "["
                + lowest
                + "-"
                + highest
                + "]"
                + (rest == 0 ? "" : "[0-9]{" + rest + "}"));
      }
    }
    return numbers.add(max).toString();
  }

  /** Parses a preference such as {@code wait=2} (seconds, RFC 7240) to milliseconds, if present. */
  static OptionalLong ofPreference(String header) {
    if (header.isEmpty()) {
      return OptionalLong.empty();
    }
    Matcher matcher = PREFERENCE.matcher(header);
    return matcher.find()
        ? OptionalLong.of(Long.parseLong(matcher.group(1)) * 1_000)
        : OptionalLong.empty();
  }
}
