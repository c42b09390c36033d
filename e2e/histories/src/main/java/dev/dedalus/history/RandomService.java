package dev.dedalus.history;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Writes a random service. It may have missing replies, several replies and conflicting writes,
 * because the servers must also fail those requests without effect.
 *
 * <p>Each table has the columns (k, a, v, x, e): a name, two numbers, a value of a random type, and
 * perhaps a deadline. Each view has a name and a number. A request derives numbers from these, and
 * uses them in its writes, deletions and replies.
 */
public final class RandomService {

  /** A type of the column {@code x}, with a constant and with expressions over a request. */
  private record Payload(String type, String constant, List<String> expressions) {}

  private static final List<Payload> PAYLOADS =
      List.of(
          new Payload("string", "\"i\"", List.of("s", "concat(k, s)", "upper(s)")),
          new Payload("set<int>", "{}", List.of("items", "{}")),
          new Payload("(int, bool)", "(0, true)", List.of("(n, flag)", "(m, false)")),
          new Payload("bytes", "0x", List.of("data", "concat(data, 0x01)")));

  private record Table(String name, Payload payload, boolean expires) {}

  private final SplittableRandom random;
  private final boolean sharded;
  private final boolean timed;
  private final List<Table> tables = new ArrayList<>();
  private final List<String> views = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private final List<String> body = new ArrayList<>();

  private RandomService(long seed) {
    this.random = new SplittableRandom(seed);
    this.sharded = random.nextBoolean();
    this.timed = random.nextInt(3) > 0;
  }

  /** Returns the program of a seed. */
  public static String text(long seed) {
    return new RandomService(seed).program();
  }

  private String program() {
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      addTable("t" + tables.size());
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      addView("v" + views.size());
    }
    int commands = Math.max(tables.size(), 2 + random.nextInt(2));
    int reads = 1 + random.nextInt(2);
    for (int i = 0; i < commands + reads; i++) {
      addRequest(i, i < commands);
    }
    return """
    program random(step: int = 2);
    function upper(text: string) -> (upper: string) pure;
    function hash(v: int) -> (h: int) pure;
    %s
    reply nothing(id: int);
    reply number(id: int, m: int);
    reply listing(id: int, items: set<int>);
    reply page(id: int, n: int | m: int, s: string);
    service db survives %s {
      fact weight(1, 7). fact weight(2, 8). fact weight(2, 9).
      %s
    }
    """
        .formatted(
            String.join("\n", messages),
            oneOf("0", "1", "1", "1", "1", "2"),
            String.join("\n  ", body));
  }

  private void addTable(String name) {
    Table table = new Table(name, oneOf(PAYLOADS), timed && random.nextBoolean());
    tables.add(table);
    String key =
        oneOf(
            "",
            " key (k)",
            " key (k, a)",
            " key (k, a)",
            " key (k) keep max(v)",
            " key (k, a) keep min(v)",
            sharded ? " key (k, v)" : " key ()");
    String row = "(\"%s\", 1, %d, " + table.payload().constant() + ", %d)";
    String first = " init " + row.formatted("a", 2, 1_800_000_002_000L);
    String second = key.equals(" key ()") ? "" : ", " + row.formatted("b", 3, Long.MAX_VALUE);
    body.add(
        "table %s(k: string, a: int, v: int, x: %s, e: int)%s%s%s%s;"
            .formatted(
                name,
                table.payload().type(),
                oneOf("", first, first + second),
                key,
                table.expires() ? " expires at e" : "",
                sharded ? " sharded by k" : ""));
  }

  private void addView(String name) {
    String rows = oneOf(tables).name() + "(k, a, v, _, _)";
    String rules =
        switch (random.nextInt(6)) {
          case 0, 1 -> {
            String aggregate =
                oneOf("count(a)", "count(*)", "sum(v; a, x, e)", "min(v)", "max(v)", "choose(v)");
            yield "$(k, " + aggregate + ") :- " + rows.replace("_, _", "x, e") + ".";
          }
          case 2 -> "$(k, v) :- " + rows + ", !" + oneOf(tables).name() + "(k, v, _, _, _).";
          case 3 -> "$(k, v) :- " + rows + ", a == 1. $(k, v) :- $(k, a), " + rows + ".";
          case 4 -> "$_rank(k, v, index(; k)) :- " + rows + ". $(k, v) :- $_rank(k, v, i), i < 2.";
          default -> "$_all(k, collect(v)) :- " + rows + ". $(k, size(s)) :- $_all(k, s).";
        };
    body.add(rules.replace("$", name));
    views.add(name);
  }

  private void addRequest(int index, boolean isCommand) {
    String name = "r" + index;
    messages.add(
        ("request %s(id: int, k: string, n: int in 1..%s, m: int, s: string, flag: bool, data: bytes,"
                + " items: set<int>)%s -> nothing, number, listing, page;")
            .formatted(name, oneOf("2", "3", "5000"), sharded ? " sharded by k" : ""));
    String request = name + "(c, id, k, n, m, s, flag, data, items)";
    String event = "e" + index;
    for (int i = 1 + random.nextInt(2); i > 0; i--) {
      rule(event + "(y) :-", request, source(isCommand));
    }
    if (isCommand) {
      addWrite(tables.get(index % tables.size()), request, event);
      for (int i = random.nextInt(3); i > 0; i--) {
        addChange(oneOf(tables), request, event);
      }
    }
    addReplies(request, event);
  }

  /** Returns body items that bind {@code y} to some numbers. */
  private String source(boolean isCommand) {
    Table table = oneOf(tables);
    String key = sharded ? "k" : oneOf("k", "k", "_", "\"a\"");
    List<String> sources = new ArrayList<>();
    for (String columns : List.of("n, y, _, _", "_, y, _, _", "y, _, _, _", "_, _, _, y")) {
      sources.add("%s(%s, %s)".formatted(table.name(), key, columns));
    }
    views.forEach(view -> sources.add("%s(%s, y)".formatted(view, key)));
    sources.add("!%s(%s, n, _, _, _), y = m".formatted(table.name(), key));
    sources.add(
        "%s(%s, _, _, x, _), %s"
            .formatted(
                table.name(),
                key,
                switch (table.payload().type()) {
                  case "set<int>" -> "y in x";
                  case "(int, bool)" -> "(y, _) = x";
                  default -> "y = length(x)";
                }));
    if (isCommand) {
      sources.add(oneOf("y = m + step", "y in 1..min(n, 3)", "y in items", "weight(n, y)"));
      sources.add(oneOf("y = hash(m) % 3", "y = 6 / m", "y = n, starts_with(s, k)"));
    }
    if (timed) {
      sources.add("now(y)");
      sources.add(
          isCommand ? "revision(y)" : "now(t), " + table.name() + "(k, _, _, _, e), y = e - t");
    }
    return oneOf(sources);
  }

  private void addWrite(Table table, String request, String event) {
    boolean fromEvent = random.nextBoolean();
    String head =
        "%s(k, %s, %s, %s, %s) :+"
            .formatted(
                table.name(),
                fromEvent ? oneOf("n", "1", "y % 3") : oneOf("n", "1"),
                fromEvent ? oneOf("y", "y + 1") : "m",
                oneOf(table.payload().expressions()),
                table.expires() ? oneOf("t + n", "t + m", "t + 100 * n") : "0");
    rule(head, request, fromEvent ? event + "(y)" : "", table.expires() ? "now(t)" : "");
  }

  private void addChange(Table table, String request, String event) {
    String name = table.name();
    switch (random.nextInt(5)) {
      case 0 -> addWrite(table, request, event);
      case 1 -> rule(name + "(k, a, v + 1, x, e) :+", request, name + "(k, a, v, x, e)");
      case 2 -> rule("delete " + name + "(k, n, _, _, _) :+", request);
      case 3 -> rule("delete " + name + "(k, _, y, _, _) :+", request, event + "(y)");
      default -> rule("delete " + name + "(k, _, _, _, _) :+", request, "flag == true");
    }
  }

  private void addReplies(String request, String event) {
    String found = event + "(y)";
    switch (random.nextInt(6)) {
      case 0 -> rule("number@c(id, y) :~", request, found);
      case 1 -> rule("listing@c(id, collect(y)) :~", request, found);
      case 2 -> rule("number@c(id, " + oneOf("count(y)", "max(y)") + ") :~", request, found);
      case 3 -> {
        body.add(
            "%s_total(%s) :- %s.".formatted(event, oneOf("sum(y)", "count(*)", "min(y)"), found));
        rule("number@c(id, y) :~", request, event + "_total(y)");
      }
      case 4 -> rule("page@c(id, n | y, s) :~", request, found);
      default -> {
        body.add("%s_rank(y, index()) :- %s.".formatted(event, found));
        rule("number@c(id, y + i) :~", request, event + "_rank(y, i)", "i == " + oneOf("0", "1"));
      }
    }
    rule("nothing@c(id) :~", request, "!" + event + oneOf("(_)", "(_)", "(_), n > 1", "(2)"));
    // Each reply must have a rule, and these rarely fire.
    rule("page@c(id, n) :~", request, "m == -1");
    rule("listing@c(id, items) :~", request, "m == 50", "n notin items");
    rule("number@c(id + " + oneOf("0", "1") + ", 0) :~", request, "m == 0");
    if (random.nextInt(3) == 0) {
      rule("reject@c(id, \"" + oneOf("invalid", "failed") + "\", s) :~", request, found, "y == 3");
    }
  }

  private void rule(String head, String... items) {
    List<String> present = List.of(items).stream().filter(item -> !item.isEmpty()).toList();
    body.add(head + " " + String.join(", ", present) + ".");
  }

  private String oneOf(String... values) {
    return oneOf(List.of(values));
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
