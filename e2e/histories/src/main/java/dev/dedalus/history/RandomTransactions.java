package dev.dedalus.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Writes a random {@code service} with all of its notation, and with operations that can fail in
 * events, views and checks. It does not depend on the time. Its requests {@code r0}, {@code r1}, ..
 * have the same fields.
 */
public final class RandomTransactions {
  /** The number of requests. */
  public static final int REQUESTS = 5;

  private static final int COMMANDS = 3;
  private static final int VIEWS = 3;

  private final SplittableRandom random;
  private final Random order;
  private final List<String> rules = new ArrayList<>();

  private RandomTransactions(long seed, long shuffle) {
    this.random = new SplittableRandom(seed);
    this.order = new Random(shuffle);
  }

  /**
   * Returns the program of a seed.
   *
   * @param shuffle determines only the order of the items in each body
   */
  public static String text(long seed, long shuffle, int survives) {
    return new RandomTransactions(seed, shuffle).program(survives);
  }

  private String program(int survives) {
    String sharded = oneOf("", " sharded by k");
    StringBuilder requests = new StringBuilder();
    IntStream.range(0, VIEWS).forEach(this::addView);
    for (int i = 0; i < REQUESTS; i++) {
      requests.append(
          "request r%d(k: int, n: int, m: int = 1, box: box)%s -> number, page, %s;\n"
              .formatted(i, sharded, i == 0 ? "otherwise none" : oneOf("none", "otherwise none")));
      addRequest(i);
    }
    return """
    program random;
    type box = {size: int, extra: int?, items: list<int>};
    %s
    reply none() status 404;
    reply number(y: int, extra: int?) status 201;
    reply page(| y: int);
    service db survives %d {
      table t(k: int, a: int, v: int, w: int = 2, box: box?) key (k, a)%s%s%s;
      %s
    }
    """
        .formatted(
            requests,
            survives,
            oneOf("", "", "", " keep max(v)"),
            oneOf("", " check v != 3", " check v + w != 0 check a < 9"),
            sharded,
            String.join("\n  ", rules));
  }

  private void addView(int index) {
    String view = "v" + index;
    String row = "t{k, a, v, w}";
    String earlier = "v" + random.nextInt(Math.max(1, index));
    switch (random.nextInt(index == 0 ? 4 : 8)) {
      case 0 ->
          rule(view + "(k, a, x) :-", row, "x = " + expression("v", "w"), condition("a", "v"));
      case 1 -> rule(view + "(k, w, sum(" + oneOf("v", expression("v", "a")) + "; a)) :-", row);
      case 2 -> rule(view + "(k, " + expression("a", "w") + ", max(v)) :-", row);
      case 3 -> rule(view + "(k, v, index(; k)) :-", row, condition("v", "w"));
      case 4 ->
          rule(view + "(k, a, v) :-", row, "!" + earlier + "(k, " + oneOf("w", "a + 1") + ", _)");
      case 5 -> rule(view + "(k, a, min(x)) :-", row, earlier + "(k, a, x else v)");
      case 6 -> rule(view + "(k, x, a) :-", earlier + "(k, a, x)", condition("a", "x"));
      default -> {
        rule(view + "(k, a, x) :-", earlier + "(k, a, x)");
        rule(view + "(k, a, y) :-", view + "(k, a, x)", earlier + "(k, x, y)");
      }
    }
  }

  private void addRequest(int index) {
    String request = "r" + index + "{k, n, m, box}";
    String event = "e" + index + "(y)";
    // The first request fills the table.
    rule(
        event + " :-",
        request,
        index == 0 ? "y = m" : source(),
        index == 0 ? "" : condition("y", "m"));
    for (int i = index < COMMANDS ? index + 1 : 0; i > 0; i--) {
      rule(index == 0 ? "t{k, a: n % 4, v: y, box: {box}} :+" : effect(), request, event);
    }
    rule(
        index == 0
            ? "page{| y} :~"
            : oneOf("number{y} :~", "number{y: max(y)} :~", "number{y: sum(y)} :~", "page{| y} :~"),
        event);
    rule(
        index == 0
            ? "number{y: 0, extra: box.extra} :~"
            : oneOf("number{y: n, extra: {m}} :~", "reject(\"invalid\", \"no\") :~"),
        request,
        "n == 3",
        "m < 1");
  }

  private String source() {
    String view = "v" + random.nextInt(VIEWS);
    return oneOf(
        "y = " + expression("n", "m"),
        "x = n * m & y = " + expression("x", "box.size") + " & " + condition("x", "n"),
        view + "(k, n, y)",
        view + "(k, n, y else 0)",
        view + "(k, y, _)",
        view + "(k, n - m, y)",
        "!" + view + "(k, n, _) & y = m",
        view + "(k, n, x) & v0(k, x, y else x - 1)",
        "t{k, a: n + 1, v: y else m * 2}",
        "t{k, a: n, box: stored} & {size: y} in stored",
        "y in box.extra",
        "(i, x) in box.items & y = x / i & i != 0",
        "y in {n, 1, m + 1}",
        "y = to_int(lower(trim(substring(to_string(n), m, 9))))");
  }

  private String effect() {
    return oneOf(
        "t{k, a: n, v: y} :+",
        "t{k, a: 1, v: m, box: {{size: y, items: [n, n]}}} :+",
        "delete t{k, a: y} :+",
        "update t{k, a: n, v: " + expression("y", "m") + "} :+",
        "update t{k, a: n, w: y} :+",
        "update t{k, a: m, v: n, w: max(y)} :+");
  }

  private String expression(String one, String other) {
    String first = one + oneOf(" + ", " - ", " * ", " / ", " % ") + oneOf(other, other, "2");
    return oneOf(first, first, first, "-" + one, other + " / (" + first + ")");
  }

  private String condition(String one, String other) {
    return oneOf("", "", other + " != 0", one + " < 9", expression(one, other) + " != 1");
  }

  /** An item can consist of several, which {@code &} separates. */
  private void rule(String head, String... items) {
    List<String> body = new ArrayList<>(List.of(String.join(" & ", items).split(" & ", -1)));
    body.removeIf(String::isEmpty);
    Collections.shuffle(body, order);
    rules.add(head + " " + String.join(", ", body) + ".");
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
