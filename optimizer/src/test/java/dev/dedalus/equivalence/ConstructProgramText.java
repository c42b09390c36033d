package dev.dedalus.equivalence;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random program as text that uses what {@link RandomProgramText} does not: timers with keys,
 * registers, {@code new}, messages with rows, tuples, functions, sets and their elements, {@code
 * choose}, {@code index} and {@code sum} with keys, tables without columns, {@code nobody}, {@code
 * incarnation}, {@code keeps}. Each gives rows of a client and a number, of which others are made;
 * all belong to one of two groups, and seldom to both, so that there is something to decouple.
 */
public final class ConstructProgramText {
  private static final int CONSTRUCTS = 13;

  private final SplittableRandom random;
  private final List<String> globals = new ArrayList<>();
  private final List<String> store = new ArrayList<>();
  private final List<String> peer = new ArrayList<>();

  /** Literals by group: C stands for the client, X for the number. */
  private final List<List<String>> readable = List.of(new ArrayList<>(), new ArrayList<>());

  private final List<List<String>> tables = List.of(new ArrayList<>(), new ArrayList<>());
  private final boolean permits;
  private int number;

  private ConstructProgramText(SplittableRandom random, boolean permits) {
    this.random = random;
    this.permits = permits;
  }

  /** The program of a seed. */
  public static String of(long seed) {
    return new ConstructProgramText(new SplittableRandom(seed), true).text();
  }

  /**
   * The same without {@code forget}: instead a node sends itself two messages for each row that may
   * vanish, of which the first one that arrives decides. So each goes at any time, or stays.
   */
  static String deciding(long seed) {
    return new ConstructProgramText(new SplittableRandom(seed), false).text();
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private String literal(int group, String client, String value) {
    List<String> others = readable.get(1 - group);
    List<String> from = !others.isEmpty() && oneIn(12) ? others : readable.get(group);
    return any(from).replace("C", client).replace("X", value);
  }

  /** A body that binds c and x. */
  private String body(int group) {
    String body = literal(group, "c", "x");
    if (tables.get(group).isEmpty()) {
      return body;
    }
    return switch (random.nextInt(14)) {
      case 0, 1 -> body + ", " + literal(group, "c", "x");
      case 2 -> body + ", " + literal(group, "c", "y") + (oneIn(2) ? ", x <= y" : "");
      case 3 -> body + ", " + literal(group, "_", "x");
      case 4 -> body + ", !" + any(tables.get(group)) + "(c, " + (oneIn(2) ? "x)" : "_)");
      case 5 -> body + ", x " + any(List.of("!=", "<", ">=")) + " 1";
      case 6 -> body + ", c != nobody";
      default -> body;
    };
  }

  private void table(int group) {
    String name = "t" + number++;
    String ending =
        switch (random.nextInt(6)) {
          case 0, 1 -> " until " + ending(group);
          case 2 -> " init (nobody, " + random.nextInt(3) + ")";
          default -> "";
        };
    store.add("table " + name + "(c: client, x: int)" + ending + ";");
    store.add(name + "(c, x) :" + (oneIn(5) ? "+ " : "- ") + body(group) + ".");
    readable.get(group).add(name + "(C, X)");
    tables.get(group).add(name);
  }

  /** One literal, of a request or a table. */
  private String ending(int group) {
    List<String> plain = readable.get(group).stream().filter(read -> !read.contains("),")).toList();
    return any(plain).replace("C", oneIn(2) ? "c" : "_").replace("X", "x");
  }

  private void timer(int group) {
    String name = "late" + number++;
    String rows = any(tables.get(group));
    String key = any(List.of("(c, x)", "(x)", "(c)", "(x)", ""));
    String columns = (key.contains("c") ? "(c" : "(_") + (key.contains("x") ? ", x)" : ", _)");
    store.add("timer " + name + key + " 1s after " + rows + columns + ";");
    String arrival = name + (key.isEmpty() ? "()" : key.replace("c", "C").replace("x", "X"));
    boolean whole = key.equals("(c, x)");
    readable.get(group).add(whole ? arrival : arrival + ", " + rows + "(C, X)");
    if (!whole && oneIn(2)) {
      String known = arrival.replace("C", "c").replace("X", key.contains("x") ? "x" : "_");
      String client = key.contains("c") ? "c" : "nobody";
      store.add(
          name + "s(" + client + ", " + (key.contains("x") ? "x" : "1") + ") :- " + known + ".");
      readable.get(group).add(name + "s(C, X)");
    }
  }

  private void rows(int group) {
    String name = "rows" + number++;
    String to = peer.isEmpty() || oneIn(2) ? "store" : "peer";
    globals.add("channel " + name + "(c: client | x: int);");
    store.add(name + "@s(c | x) :~ " + body(group) + ", " + to + "(s).");
    if (oneIn(3)) {
      store.add(name + "@s(c) :~ " + literal(group, "c", "_") + ", " + to + "(s).");
    }
    String size = name + "s(c, count(x)) :- " + name + "(c | x).";
    if (to.equals("peer")) {
      peer.add(size);
      peer.add("out1@c(n, 8) :~ " + name + "s(c, n).");
    } else {
      store.add(size);
      readable.get(group).add(name + "s(C, X)");
      readable.get(group).add(name + "(C | X)");
    }
  }

  private void construct(int group) {
    String name = "p" + number++;
    String from = body(group) + ".";
    String read = name + "(C, X)";
    switch (random.nextInt(CONSTRUCTS)) {
      case 0 -> {
        boolean ofClient = oneIn(2);
        store.add(
            "table "
                + name
                + "(c: client, x: int) key "
                + (ofClient
                    ? "(c) keep " + any(List.of("max", "min")) + "(x);"
                    : "(x) keep min(c);"));
        store.add(name + "(c, x) :- " + from);
      }
      case 1 -> store.add(name + "(c, x) :- new " + any(tables.get(group)) + "(c, x).");
      case 2 -> {
        store.add("table " + name + "(p: (client, int));");
        store.add(name + "((c, x)) :- " + from);
        read = name + "((C, X))";
      }
      case 3 -> store.add(name + "(c, h) :- " + body(group) + ", h = hash(x) % 2.");
      case 4 -> {
        store.add(name + "s(c, collect(x)) :- " + from);
        store.add(name + "(c, h) :- " + name + "s(c, s), h = mix(s) % 3.");
      }
      case 5 -> store.add(name + (oneIn(2) ? "(c, choose(x)) :- " : "(choose(c), x) :- ") + from);
      case 6 -> {
        store.add(name + "(c, x, index(" + any(List.of("", "; c", "; x")) + ")) :- " + from);
        read = name + any(List.of("(C, _, X)", "(C, X, 0)"));
      }
      case 7 -> store.add(name + "(c, sum(x; " + any(List.of("c", "x")) + ")) :- " + from);
      case 8 -> {
        store.add("table " + name + "();");
        store.add(name + "() :- " + from);
        read = literal(group, "C", "X") + ", " + (oneIn(3) ? "!" : "") + name + "()";
      }
      case 9 -> store.add(name + "(nobody, x) :- " + from);
      case 10 -> store.add(name + "(c, x) :+ " + from);
      case 11 ->
          store.add(name + "(c, x) :- " + body(group) + (oneIn(4) ? ", incarnation(x)." : "."));
      default -> store.add(name + "(c, count(x)) :- " + from);
    }
    readable.get(group).add(read);
  }

  /** Lets rows of a table vanish from which nothing else takes any. */
  private void forget(int group) {
    String name = any(tables.get(group));
    String declared = "table " + name + "(c: client, x: int)";
    String asked = "new " + name + "(";
    String bound = literal(group, oneIn(2) ? "c" : "_", "y");
    String body = bound + ", x " + any(List.of("<", "<=", "==")) + " y";
    int place = store.indexOf(declared + ";");
    if (place < 0 || store.stream().anyMatch(line -> line.contains(asked))) {
      return;
    }
    if (permits) {
      store.add(
          "forget " + name + "(" + (bound.contains("c") ? "c" : "_") + ", x) :- " + body + ".");
      return;
    }
    store.set(place, declared + " until gone(c, x);");
    for (String message : List.of("drop", "stay")) {
      globals.add("channel " + message + "(c: client, x: int);");
      store.add(message + "@s(c, x) :~ " + name + "(c, x), " + body + ", self(s).");
    }
    store.add("gone(c, x) :- drop(c, x), !stays(c, x), !stay(c, x).");
    store.add("stays(c, x) :+ stay(c, x). stays(c, x) :+ stays(c, x), !drop(c, x).");
  }

  private void requests(boolean several) {
    for (int group = 0; group < 2; group++) {
      String target = several ? " to " + any(List.of("any", "all")) + " store" : "";
      String answers = oneIn(2) ? " -> out0, out1" : "";
      globals.add("request req" + group + "(id: int, k: int)" + target + answers + ";");
      readable.get(group).add("req" + group + (oneIn(2) ? "(C, _, X)" : "(C, X, _)"));
      table(group);
    }
  }

  private void constructs() {
    int more = 2 + random.nextInt(4);
    for (int i = 0; i < more; i++) {
      int group = random.nextInt(2);
      switch (random.nextInt(8)) {
        case 0 -> table(group);
        case 1, 2, 3 -> timer(group);
        case 4 -> rows(group);
        default -> construct(group);
      }
    }
  }

  private void sends() {
    int sends = 2 + random.nextInt(3);
    for (int i = 0; i < sends; i++) {
      String head =
          any(List.of("out0@c(x)", "out0@c(x)", "out1@c(x, 0)", "out0@c(1)", "out2@c(x)"));
      store.add(head + " :~ " + body(i % 2) + ".");
    }
    if (!peer.isEmpty()) {
      store.add("tell@p(c, x) :~ " + body(random.nextInt(2)) + ", peer(p).");
    }
    store.add("out1@c(7, x) :~ req0(c, _, x).");
    store.add("out1@c(7, x) :~ req1(c, _, x).");
    store.add("out2@c(7) :~ req1(c, _, 2).");
  }

  private String text() {
    boolean several = oneIn(6);
    if (oneIn(3)) {
      peer.add("table met(c: client); met(c) :- tell(c, _). out1@c(x, 9) :~ tell(_, x), met(c).");
      globals.add("channel tell(c: client, x: int) may repeat;");
    }
    requests(several);
    constructs();
    sends();
    if (oneIn(3)) {
      forget(random.nextInt(2));
    }
    String keeps = oneIn(3) ? " keeps " + (oneIn(2) ? "nothing" : any(tables.getFirst())) : "";
    return """
    program constructs;
    function hash(v: int) -> (h: int) pure;
    function mix(v: set<int>) -> (h: int) pure;
    reply out0(id: int);
    reply out1(id: int, x: int);
    reply out2(x: int);
    """
        + lines(globals)
        + ("component store[" + (several ? 2 : 1) + "]" + keeps + " {\n" + lines(store) + "}\n")
        + (peer.isEmpty() ? "" : "component peer {\n" + lines(peer) + "}\n");
  }

  private static String lines(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }
}
