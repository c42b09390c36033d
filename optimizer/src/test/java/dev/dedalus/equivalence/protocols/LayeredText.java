package dev.dedalus.equivalence.protocols;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A random program of small relations that are densely connected, so that many gates are close to
 * the limits of their conditions. Each relation has the keys 0 and 1, and its rules read only
 * earlier relations. Deletions may read any. Replies show the rows of the request's key.
 */
final class LayeredText {
  private static final int RELATIONS = 6;

  private final SplittableRandom random;
  private final List<String> lines = new ArrayList<>();
  private final List<String> readable = new ArrayList<>(List.of("early(k)"));
  private final List<String> tables = new ArrayList<>();

  private LayeredText(SplittableRandom random) {
    this.random = random;
  }

  /** The program of a seed, which may have errors. */
  static String of(long seed) {
    return new LayeredText(new SplittableRandom(seed)).text();
  }

  private boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  private String any(List<String> some) {
    return some.get(random.nextInt(some.size()));
  }

  private String text() {
    int half = random.nextInt(1, RELATIONS - 2);
    for (int i = 0; i < RELATIONS; i++) {
      if (i == half) {
        readable.add("later(k)");
      }
      add(i, i < half ? half : RELATIONS);
      lines.add(
          "done@c(id, %d) :~ %s(c, id, j), k = j %% 2, r%d(k)."
              .formatted(i, i < half ? "put" : "get", i));
    }
    List<String> kept = tables.stream().filter(_ -> !oneIn(3)).toList();
    return """
    program layered;
    request put(id: int, j: int) -> done;
    request get(id: int, j: int) -> done;
    reply done(id: int, n: int);
    component store %s {
      early(k) :- put(_, _, j), k = j %% 2.
      later(k) :- get(_, _, j), k = j %% 2, j < 2.
      done@c(id, -1) :~ put(c, id, _).
      done@c(id, -1) :~ get(c, id, _).
    %s}
    """
        .formatted(
            oneIn(4) ? "" : "keeps " + (kept.isEmpty() ? "nothing" : String.join(", ", kept)),
            String.join("\n", lines).indent(2));
  }

  /** Adds a relation, whose deletions read the relations below {@code end}. */
  private void add(int index, int end) {
    String name = "r" + index;
    boolean isTable = !oneIn(3);
    boolean isPersistent = isTable && !oneIn(3);
    String other = "r" + random.nextInt(end) + "(k)";
    for (int rules = random.nextInt(1, 3); rules > 0; rules--) {
      lines.add("%s(k) %s %s.".formatted(name, !isPersistent && oneIn(2) ? ":+" : ":-", body()));
    }
    if (isTable) {
      tables.add(name);
      lines.add(
          "table %s(k: int)%s%s;"
              .formatted(
                  name,
                  oneIn(6) ? " init (0)" : "",
                  isPersistent ? "" : " until " + (oneIn(2) ? other : any(readable))));
      if (oneIn(4)) {
        lines.add("timer late%d(k) 1s after %s(k);".formatted(index, name));
        readable.add("late" + index + "(k)");
      }
    }
    if (isPersistent) {
      readable.add("new " + name + "(k)");
      if (oneIn(3)) {
        lines.add("forget %s(k) :- %s.".formatted(name, other));
      }
    }
    readable.add(name + "(k)");
  }

  private String body() {
    String first = any(readable);
    String second = any(readable).replace("new ", "");
    return switch (random.nextInt(10)) {
      case 0, 1 -> first + ", " + second;
      case 2, 3 -> first + ", !" + second;
      case 4 -> first + ", " + (oneIn(2) ? "!" : "") + second.replace("(k)", "(_)");
      case 5 -> {
        lines.addAll(
            lines.contains("timer beat every 1s;") ? List.of() : List.of("timer beat every 1s;"));
        yield first + ", beat()";
      }
      default -> first;
    };
  }
}
