package dev.dedalus.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A random program with every construct of the language: tables of all kinds, registers, {@code
 * new}, {@code forget}, keyed timers, aggregates, numbers, tuples, sets, functions, recursion,
 * messages with rows. Columns are typed, so that most of the programs are sound.
 */
final class RandomConstructs {
  private static final List<String> TYPES = List.of("int", "int", "string", "(int, int)", "client");

  private final SplittableRandom random;
  private final List<Relation> read = new ArrayList<>();
  private final List<Relation> changing = new ArrayList<>();
  private final List<String> globals = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private int fresh;

  /** A relation that bodies may read, and how heads of it are derived. */
  private record Relation(String name, List<String> types, boolean persistent) {}

  /** A variable that a body binds. */
  private record Bound(String name, String type) {}

  private RandomConstructs(SplittableRandom random) {
    this.random = random;
  }

  /** The program of a seed; some have errors. */
  static String of(long seed) {
    return new RandomConstructs(new SplittableRandom(seed)).complete().text("");
  }

  /** Like {@link #of}, with tables that are not durable, and forget rules that join views. */
  static String forRecovery(long seed) {
    RandomConstructs program = new RandomConstructs(new SplittableRandom(seed)).complete();
    program.forgetByJoins();
    return program.text(program.any(List.of("", "", " keeps t0, t1, t2", " keeps t1, t3")));
  }

  private RandomConstructs complete() {
    generate();
    groups();
    values();
    deletions("u0");
    deletions("u1");
    return this;
  }

  /** A table whose rows are derived in every way, and deleted by any relations. */
  private void deletions(String name) {
    Relation table = new Relation(name, types(1, 2), false);
    List<Bound> columns = new ArrayList<>();
    table.types.forEach(type -> columns.add(new Bound("y" + columns.size(), type)));
    String row =
        name + columns.stream().map(Bound::name).collect(Collectors.joining(", ", "(", ")"));
    List<Relation> arrivals = read.subList(0, 3);
    String second = oneIn(3) ? ", !" + literal(any(read), columns, true) : "";
    lines.add(row + " :+ " + row + ", !" + literal(any(arrivals), columns, true) + second + ".");
    rule(name, table.types, ":-", "");
    List<Bound> bound = new ArrayList<>();
    String body = tablesOnly(bound);
    List<String> head = table.types.stream().map(type -> column(type, bound, false)).toList();
    lines.add(
        name + "(" + String.join(", ", head) + ") " + any(List.of(":-", ":+")) + " " + body + ".");
    rule(name, table.types, ":+", "");
    globals.add("reply all_" + name + "(" + declared(table.types) + ");");
    String asks = "in1(c" + ", _".repeat(read.get(1).types.size() - 1) + ")";
    lines.add("all_" + row.replace("(", "@c(") + " :~ " + asks + ", " + row + ".");
    read.add(table);
  }

  private String text(String keeps) {
    return "program random;\n"
        + String.join("\n", globals)
        + "\ncomponent a[2]"
        + keeps
        + " {\n  "
        + String.join("\n  ", lines)
        + "\n}\n";
  }

  private void forgetByJoins() {
    for (Relation table : read) {
      if (table.persistent && oneIn(2)) {
        List<Bound> bound = new ArrayList<>();
        table.types.forEach(type -> bound.add(new Bound("y" + bound.size(), type)));
        String columns = bound.stream().map(Bound::name).collect(Collectors.joining(", "));
        String body = oneIn(3) ? body(bound, List.of()) : tablesOnly(bound);
        lines.add("forget " + table.name + "(" + columns + ") :- " + body + ".");
      }
    }
  }

  /** A body without arrivals, so that its rule is incremental. */
  private String tablesOnly(List<Bound> bound) {
    List<Relation> tables = read.stream().filter(each -> each.name.matches("t\\d")).toList();
    String joined = oneIn(4) ? "f(1)" : literal(any(tables), bound, false);
    return joined + (oneIn(2) ? ", !" + literal(any(tables), bound, true) : "");
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private <T> T any(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private void generate() {
    globals.add("function hash(v: int) -> (h: int) pure;");
    for (int i = 0; i < 2; i++) {
      List<String> types = types(1, 3);
      globals.add("request in" + i + "(" + declared(types) + ") to any a;");
      List<String> columns = new ArrayList<>(List.of("client"));
      columns.addAll(types);
      read.add(new Relation("in" + i, columns, false));
    }
    List<String> sent = types(1, 3);
    globals.add("channel ch(" + declared(sent) + ");");
    globals.add("channel many(b: int | s: int, x: string);");
    globals.add("reply out0(x: int, y: string);");
    globals.add("reply out1(x: (int, int));");
    read.add(new Relation("ch", sent, false));
    lines.add("fact f(1). fact f(2). fact f(3).");
    read.add(new Relation("f", List.of("int"), false));
    lines.add("timer tick every 1s;");
    for (int i = 0; i < 4; i++) {
      table("t" + i);
    }
    if (oneIn(2)) {
      counting();
    }
    for (int i = 0; i < 5 + random.nextInt(5); i++) {
      local("r" + i);
    }
    changing.forEach(table -> rule(table.name, table.types, ":+", ""));
    rule("ch@n", sent, ":~", "self(n)");
    rule("ch@n", sent, ":~", "a(n)");
    rule("out0@c", List.of("int", "string"), ":~", "");
    rule("out1@c", List.of("(int, int)"), ":~", "");
    lines.add(
        "many@n(b | s, x) :~ "
            + body(new ArrayList<>(), List.of("int b", "int s", "string x"))
            + ", self(n).");
    if (oneIn(2)) {
      lines.add(
          "out0@c(s, x) :~ many(_ | s, x), in0(c"
              + ", _".repeat(read.getFirst().types.size() - 1)
              + ").");
    }
  }

  /** Sets that are made and sent, numbers within groups, and picks from them. */
  private void groups() {
    String type = any(TYPES);
    List<Bound> bound = new ArrayList<>();
    String body = body(bound, List.of("int g", "string x"));
    String element = column(type, bound, false);
    globals.add("channel sets(g: int, some: set<(" + type + ", string)>);");
    lines.add("member(g, " + element + ", x) :- " + body + ".");
    lines.add("sets@n(g, collect((e, x))) :~ member(g, e, x), a(n).");
    lines.add("ranked(g, e, x, index(; " + any(List.of("g", "e", "x")) + ")) :- member(g, e, x).");
    lines.add("picked(count(some), \"\") :- sets(_, some).");
    lines.add("picked(i, " + any(List.of("min", "choose")) + "(x)) :- ranked(_, _, x, i).");
    lines.add("many@n(0 | i, x) :~ picked(i, x), self(n).");
  }

  /** Membership, packed values, functions on texts, and a reply with rows. */
  private void values() {
    Relation source = any(read);
    String type = "(" + String.join(", ", source.types) + ", set<string>)";
    String columns =
        IntStream.range(0, source.types.size())
            .mapToObj(i -> "y" + i)
            .collect(Collectors.joining(", "));
    String asks = "in0(c" + ", _".repeat(read.getFirst().types.size() - 1) + ")";
    globals.add("function pack(v: " + type + ") -> (b: bytes) pure;");
    globals.add("function unpack(b: bytes) -> (v: " + type + ") pure;");
    globals.add("reply page(n: int | text: string, size: int);");
    lines.add("texts({}) :- f(1).");
    lines.add("texts(collect(x)) :- member(_, _, x).");
    lines.add(
        "packed(pack((" + columns + ", s))) :- " + source.name + "(" + columns + "), texts(s).");
    lines.add(
        "opened(length(b), s) :- packed(b), ("
            + "_, ".repeat(source.types.size())
            + "s) = unpack(b).");
    lines.add(
        "page@c(n | concat(x, y), size(s)) :~ "
            + asks
            + ", opened(n, s), member(_, _, y), x in s, "
            + any(
                List.of("y in s", "concat(x, y) notin s", "starts_with(x, y)", "x < prefix_end(y)"))
            + ".");
    lines.add("page@c(n) :~ " + asks + ", opened(n, _).");
  }

  private List<String> types(int least, int most) {
    return IntStream.range(0, least + random.nextInt(most - least + 1))
        .mapToObj(i -> any(TYPES))
        .toList();
  }

  private static String declared(List<String> types) {
    return IntStream.range(0, types.size())
        .mapToObj(i -> "x" + i + ": " + types.get(i))
        .collect(Collectors.joining(", "));
  }

  private void table(String name) {
    List<String> types = types(1, 3);
    String kind =
        switch (random.nextInt(5)) {
          case 0 -> " until tick()";
          case 1 -> types.size() == 1 ? "" : " key (x0) keep max(x" + (types.size() - 1) + ")";
          case 2 -> " keep min(x0)";
          case 3 -> types.equals(List.of("int")) ? " init (1), (2)" : "";
          default -> "";
        };
    lines.add("table " + name + "(" + declared(types) + ")" + kind + ";");
    boolean changes = oneIn(2);
    boolean persistent = !changes && !kind.startsWith(" until");
    Relation table = new Relation(name, types, persistent);
    rule(name, types, ":-", "");
    read.add(table);
    if (changes) {
      changing.add(table);
    }
    if (persistent && oneIn(2)) {
      String columns =
          IntStream.range(0, types.size()).mapToObj(i -> "y" + i).collect(Collectors.joining(", "));
      lines.add(
          "forget "
              + name
              + "("
              + columns
              + ") :- "
              + any(List.of("tick()", "f(n), n > 2", name + "(" + columns + ")"))
              + ".");
    }
    if (oneIn(3)) {
      String timer = "late" + name;
      lines.add(
          "timer "
              + timer
              + "(y0) 1s after "
              + name
              + "(y0"
              + ", _".repeat(types.size() - 1)
              + ");");
      read.add(new Relation(timer, List.of(types.getFirst()), false));
    }
  }

  private void local(String name) {
    List<String> types = types(1, 3);
    int rules = 1 + random.nextInt(2);
    boolean recursive = oneIn(5);
    for (int i = 0; i < rules; i++) {
      rule(name, types, ":-", "");
    }
    Relation local = new Relation(name, types, false);
    read.add(local);
    if (recursive) {
      rule(name, types, ":-", "");
    }
    if (oneIn(4)) {
      rule(name, types, ":+", "");
    }
  }

  /** Relations that hand numbers to themselves, from tick to tick. */
  private void counting() {
    rule("up", List.of("int"), ":-", "");
    List<Bound> bound = new ArrayList<>(List.of(new Bound("v", "int")));
    boolean negated = oneIn(3);
    lines.add(
        "on(v) :- up(v), v < 6, "
            + (negated ? "!" : "")
            + literal(any(read), bound, negated)
            + ".");
    lines.add(
        "up(v + 1) :+ on(v)" + (oneIn(3) ? ", " + literal(any(read), bound, false) : "") + ".");
    read.add(new Relation("up", List.of("int"), false));
    read.add(new Relation("on", List.of("int"), false));
  }

  private void rule(String head, List<String> types, String kind, String more) {
    List<Bound> bound = new ArrayList<>();
    List<String> needed = new ArrayList<>();
    if (head.endsWith("@c")) {
      needed.add("client c");
    }
    String body = body(bound, needed);
    boolean aggregates = oneIn(5);
    List<String> columns = types.stream().map(type -> column(type, bound, aggregates)).toList();
    lines.add(
        head
            + "("
            + String.join(", ", columns)
            + ") "
            + kind
            + " "
            + body
            + (more.isEmpty() ? "" : ", " + more)
            + ".");
  }

  private String column(String type, List<Bound> bound, boolean aggregates) {
    List<String> fitting =
        bound.stream().filter(each -> each.type.equals(type)).map(Bound::name).toList();
    if (type.equals("int") && aggregates && !bound.isEmpty()) {
      String of = any(bound).name;
      return switch (random.nextInt(4)) {
        case 0 -> "count(" + of + ")";
        case 1 -> "count(*)";
        case 2 -> fitting.isEmpty() ? "index()" : "max(" + any(fitting) + ")";
        default -> fitting.isEmpty() ? "1" : "sum(" + any(fitting) + "; " + of + ")";
      };
    }
    if (!fitting.isEmpty() && !oneIn(8)) {
      String chosen = any(fitting);
      return type.equals("int") && oneIn(6) ? "(" + chosen + " + 1) % 4" : chosen;
    }
    return switch (type) {
      case "int" -> "" + random.nextInt(4);
      case "string" -> "\"b\"";
      case "client" -> "nobody";
      default -> {
        List<String> ints =
            bound.stream().filter(each -> each.type.equals("int")).map(Bound::name).toList();
        yield ints.isEmpty() ? "(1, 2)" : "(" + any(ints) + ", 1)";
      }
    };
  }

  /** A body that binds some variables, given as type and name. */
  private String body(List<Bound> bound, List<String> needed) {
    List<String> items = new ArrayList<>();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      items.add(literal(any(read), bound, false));
    }
    for (String need : needed) {
      int space = need.lastIndexOf(' ');
      String type = need.substring(0, space);
      String name = need.substring(space + 1);
      if (type.equals("client")) {
        Relation request = read.get(random.nextInt(2));
        items.add(request.name + "(" + name + ", _".repeat(request.types.size() - 1) + ")");
        bound.add(new Bound(name, type));
      } else {
        items.add(name + " = " + column(type, bound, false));
      }
    }
    List<String> ints =
        bound.stream().filter(each -> each.type.equals("int")).map(Bound::name).toList();
    if (!ints.isEmpty() && oneIn(3)) {
      items.add(any(ints) + any(List.of(" < ", " <= ", " != ", " == ")) + random.nextInt(4));
    }
    if (!ints.isEmpty() && oneIn(6)) {
      String name = "v" + fresh++;
      items.add(name + any(List.of(" in 0..", " in 1..")) + any(ints) + ", " + name + " < 5");
      bound.add(new Bound(name, "int"));
    }
    if (!ints.isEmpty() && oneIn(6)) {
      String name = "v" + fresh++;
      items.add(name + " = hash(" + any(ints) + ") % 3");
      bound.add(new Bound(name, "int"));
    }
    if (oneIn(3)) {
      items.add("!" + literal(any(read), bound, true));
    }
    return String.join(", ", items);
  }

  private String literal(Relation relation, List<Bound> bound, boolean negated) {
    List<String> columns = new ArrayList<>();
    for (String type : relation.types) {
      List<String> fitting =
          bound.stream().filter(each -> each.type.equals(type)).map(Bound::name).toList();
      if (!fitting.isEmpty() && oneIn(2)) {
        columns.add(any(fitting));
      } else if (negated || oneIn(5)) {
        columns.add("_");
      } else if (type.equals("(int, int)") && oneIn(2)) {
        String name = "v" + fresh++;
        columns.add("(" + name + ", _)");
        bound.add(new Bound(name, "int"));
      } else {
        String name = "v" + fresh++;
        columns.add(name);
        bound.add(new Bound(name, type));
      }
    }
    boolean first = relation.persistent && !negated && oneIn(4);
    return (first ? "new " : "") + relation.name + "(" + String.join(", ", columns) + ")";
  }
}
