package dev.dedalus.equivalence.protocols;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates a keyed store with the rare events of a failure path: an epoch, a set of barred values,
 * scans by a request or a timer, and the incarnation. The requests {@code put} and {@code get} have
 * the key, and all others can run at a coordinator.
 */
final class FailurePathText {
  static final List<String> KEYED = List.of("put", "get", "echo");

  private static final String START =
      """
      program rare;
      request raise(id: int, x: int) -> done;
      request bar(id: int, x: int) -> done;
      request scan(id: int, x: int) -> done;
      request put(id: int, k: int, v: int) -> done;
      request get(id: int, k: int) -> done, page;
      reply done(id: int, x: int);
      reply page(id: int | v: int);
      channel ask(k: int, v: int);
      channel echo(k: int, v: int);
      component peer { echo@n(k, v) :~ ask(k, v), store(n). }
      component store KEEPS {
        table epoch(e: int) init (0) keep max(e);
        table barred(x: int) until raise(_, _, x);
        table data(k: int, v: int) until dropped(k, v);
        table mark(k: int, n: int) key (k) keep max(n);
        table open(k: int, v: int) until closed(k, v);
        table eras(e: int);
        eras(e)        :- epoch(e).
        barred(x)      :+ bar(_, _, x).
        done@c(id, 0)  :~ bar(c, id, _).
        done@c(id, e)  :~ raise(c, id, _), epoch(e).
        done@c(id, v)  :~ put(c, id, _, v).
        closed(k, v)   :- echo(k, v).
        total(k, sum(v)) :- data(k, v).
      """;

  /** One line of each list is part of a program. */
  private static final List<List<String>> CHOICES =
      List.of(
          List.of(
              "epoch(x) :- raise(_, _, x).",
              "epoch(x) :+ raise(_, _, x).",
              "epoch(e + 1) :+ raise(_, _, _), epoch(e)."),
          List.of(
              "data(k, v) :- put(_, _, k, v).",
              "data(k, v) :+ put(_, _, k, v), !barred(v).",
              "data(k, v + e) :+ put(_, _, k, v), epoch(e).",
              "open(k, v) :+ put(_, _, k, v). data(k, v) :+ open(k, v), epoch(e), v <= e."),
          List.of(
              "dropped(k, v) :- data(k, v), barred(v).",
              "dropped(k, v) :- data(k, v), new eras(e), v < e.",
              "dropped(k, v) :- data(k, v), scan(_, _, v).",
              "dropped(k, v) :- data(k, v), scan(_, _, k).",
              "timer sweep every 1s; dropped(k, v) :- sweep(), data(k, v), !open(k, _)."),
          List.of(
              "mark(k, e) :+ data(k, _), epoch(e).",
              "mark(k, n + 1) :+ mark(k, n), epoch(e), n < e. mark(k, 0) :+ put(_, _, k, _).",
              "table ever(k: int, v: int); ever(k, v) :- data(k, v). mark(k, v) :+ new ever(k, v).",
              "mark(k, x) :+ bar(_, _, x), data(k, _).",
              "mark(k, i) :+ data(k, _), incarnation(i).",
              "life(i + 1) :- incarnation(i). mark(k, i) :+ put(_, _, k, _), life(i)."),
          List.of(
              "open(k, v) :+ put(_, _, k, v). ask@p(k, v) :~ put(_, _, k, v), peer(p).",
              "open(k, x) :+ scan(_, _, x), data(k, _). ask@p(k, x) :~ scan(_, _, x), data(k, _), peer(p).",
              "open(k, v) :+ put(_, _, k, v). timer late(k, v) 1s after open(k, v);"
                  + " ask@p(k, v) :~ late(k, v), epoch(e), v >= e, peer(p).",
              "open(k, v) :+ put(_, _, k, v). ask@p(k, v) :~ new eras(_), open(k, v), peer(p)."),
          List.of(
              "done@c(id, 0) :~ scan(c, id, _).",
              "done@c(id, n) :~ scan(c, id, k), mark(k, n else -1)."),
          List.of(
              "done@c(id, 100 * n + 10 * e + t) :~ get(c, id, k),"
                  + " mark(k, n else 0), epoch(e), total(k, t else 0).",
              "page@c(id | v) :~ get(c, id, k), data(k, v)."
                  + " page@c(id | n) :~ get(c, id, k), mark(k, n). page@c(id) :~ get(c, id, _).",
              "seen(c, id, v) :- get(c, id, k), data(k, v), !barred(v). done@c(id, count(v)) :~ seen(c, id, v)."));

  private static final List<String> CLOCKS =
      List.of(
          "mark(k, t) :+ put(_, _, k, _), self::clock(t, _).",
          "mark(k, t) :+ put(_, _, k, _), self::clock(_, t).",
          "mark(k, t) :+ bar(_, _, _), data(k, _), self::clock(_, t).",
          "table lease(end: int) init (0) keep max(end);"
              + " lease(t + 25) :+ raise(_, _, _), self::clock(_, t)."
              + " live() :- lease(end), self::clock(_, t), t < end. data(k, 9) :+ put(_, _, k, _), !live().",
          "stale(k) :- mark(k, n), self::clock(_, t), n < t - 30."
              + " dropped(k, v) :- put(_, _, k, _), stale(k), data(k, v).");

  private static final List<String> KEEPS =
      List.of("", "", "keeps epoch, data", "keeps data, mark", "keeps epoch, barred, mark, open");

  private FailurePathText() {}

  static String of(long seed, boolean readsClock) {
    SplittableRandom random = new SplittableRandom(seed);
    StringBuilder text = new StringBuilder(START.replace("KEEPS", any(KEEPS, random)));
    CHOICES.forEach(choice -> text.append(any(choice, random)).append('\n'));
    String rules = text + (readsClock ? any(CLOCKS, random) : "") + "\n}";
    return rules.contains("page@")
        ? rules
        : rules.replace("done, page", "done").replace("reply page(id: int | v: int);", "");
  }

  private static String any(List<String> lines, SplittableRandom random) {
    return lines.get(random.nextInt(lines.size()));
  }
}
