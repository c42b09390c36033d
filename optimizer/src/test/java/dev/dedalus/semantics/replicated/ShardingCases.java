package dev.dedalus.semantics.replicated;

import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Rules that are added to one small sharded service, for the tests of both sharding proofs. */
public final class ShardingCases {

  /** Rules for which the proof holds. */
  public static final List<String> INDEPENDENT =
      List.of(
          "value@c(id, n) :~ get(c, id, k, _), k == j, data(j, _, n).",
          "value@c(id, n) :~ get(c, id, k, o), (j, p) = (k, o), data(j, p, n).",
          "value@c(id, 1) :~ get(c, id, k, o), !data(k, o, _).",
          "value@c(id, n) :~ get(c, id, k, k), get(_, _, _, _), data(k, _, n).",
          "value@c(id, n) :~ get(c, id, \"a\", _), data(\"a\", _, n).",
          "value@c(id, n) :~ get(c, id, _, o), rates(o, n), !known(o).",
          "all(sum(n; o)) :- rates(o, n). value@c(id, n) :~ get(c, id, _, _), all(n).",
          "size(k, count(o)) :- data(k, o, _). value@c(id, n) :~ get(c, id, k, _), size(k, n).",
          "rank(o, k, index(; k)) :- data(k, o, _). value@c(id, i) :~ get(c, id, k, o), rank(o, k, i).",
          "free(k) :- known(k), !data(k, _, _). value@c(id, 1) :~ get(c, id, k, _), free(k).",
          "twice(k, k) :- data(k, _, _). value@c(id, 1) :~ get(c, id, k, _), twice(_, k).",
          "path(k, a, b) :- data(k, a, _), data(k, b, _). path(k, a, d) :- path(k, a, b), path(k, b, d)."
              + " value@c(id, 1) :~ get(c, id, k, o), path(k, o, _).",
          "mine(k) :- get(_, _, k, _). mine(k) :- put(_, _, k, _, _)."
              + " data(k, \"x\", 1) :+ put(_, _, _, _, _), mine(k).",
          "most(max(n)) :- get(_, _, k, _), data(k, _, n). value@c(id, n) :~ get(c, id, _, _), most(n).",
          "walk(k, o) :- get(_, _, k, o). walk(k, p) :- walk(k, o), data(k, o, _), data(k, p, _)."
              + " value@c(id, n) :~ get(c, id, _, _), walk(k, o), data(k, o, n).",
          // The column holds another key only for a request that does not use it as one.
          "seen(k) :- put(_, _, k, _, _). seen(o) :- get(_, _, _, o)."
              + " delete data(k, _, _) :+ put(_, _, _, _, 0), seen(k).",
          "table leases(key: string, end: int) key (key) expires at end sharded by key;"
              + " leases(k, t + r) :+ put(_, _, k, _, _), now(t), revision(r).",
          "table best(n: int, key: string) keep max(n) init (1, \"a\") sharded by key;"
              + " best(n, k) :+ put(_, _, k, _, n). value@c(id, n) :~ get(c, id, k, _), best(n, k).");

  /** Rules for which it fails, each with the place that it must blame. */
  public static final List<Case> SHARED =
      List.of(
          new Case("data(o, _, n)", "value@c(id, n) :~ get(c, id, _, o), data(o, _, n)."),
          new Case("data(_, k, n)", "value@c(id, n) :~ get(c, id, k, _), data(_, k, n)."),
          new Case("data(j, _, n)", "value@c(id, n) :~ get(c, id, k, _), data(j, _, n), j != k."),
          new Case("data(j, _, n)", "value@c(id, n) :~ get(c, id, k, _), data(j, _, n), j <= k."),
          new Case(
              "data(j, _, n)", "value@c(id, n) :~ get(c, id, k, o), j = min(k, o), data(j, _, n)."),
          new Case(
              "data(j, _, n)",
              "value@c(id, n) :~ get(c, id, k, o), (j, _) = (o, k), data(j, _, n)."),
          new Case("data(\"a\", _, n)", "value@c(id, n) :~ get(c, id, _, _), data(\"a\", _, n)."),
          new Case("!data(_, o, _)", "value@c(id, 1) :~ get(c, id, _, o), !data(_, o, _)."),
          new Case("!data(j, o, _)", "value@c(id, 1) :~ get(c, id, _, o), !data(j, o, _)."),
          new Case("data(o, k, n)", "data(o, k, n) :+ put(_, _, k, o, n)."),
          new Case("data(_, o, _)", "delete data(_, o, _) :+ put(_, _, _, o, _)."),
          new Case("rates(o, n)", "rates(o, n) :+ put(_, _, _, o, n)."),
          new Case("rates(k, _)", "delete rates(k, _) :+ put(_, _, k, _, _)."),
          new Case(
              "data(j, _, n)",
              "mine(k) :- get(_, _, k, _). value@c(id, n) :~ get(c, id, _, j), !mine(j), data(j, _, n)."),
          new Case(
              "data(j, _, n)",
              "both(k) :- get(_, _, k, _). both(o) :- get(_, _, _, o)."
                  + " value@c(id, n) :~ get(c, id, _, _), both(j), data(j, _, n)."),
          new Case(
              "data(j, p, _)",
              "hop(k) :- get(_, _, k, _). hop(p) :- hop(j), data(j, p, _)."
                  + " value@c(id, 1) :~ get(c, id, _, o), hop(o)."),
          new Case("data(k, _, _)", "keys(count(k)) :- data(k, _, _)."),
          new Case("data(k, _, _)", "least(min(k)) :- data(k, _, _)."),
          new Case("data(_, _, _)", "any() :- data(_, _, _)."),
          new Case("!data(_, _, _)", "idle(k) :- known(k), !data(_, _, _)."),
          new Case("index()", "rank(k, o, index()) :- data(k, o, _)."),
          new Case("index(; o)", "rank(k, index(; k), o, index(; o)) :- data(k, o, _)."),
          new Case("data(o, _, _)", "linked(k) :- data(k, o, _), data(o, _, _)."),
          new Case(
              "reach(o, p)",
              "reach(k, o) :- data(k, o, _). reach(k, p) :- reach(k, o), reach(o, p)."),
          new Case(
              "owner(_, k)",
              "owner(k, o) :- data(k, o, _). value@c(id, 1) :~ get(c, id, k, _), owner(_, k)."),
          new Case(
              "names(o)",
              "table names(name: string) init (\"a\") sharded by name;"
                  + " value@c(id, 1) :~ get(c, id, _, o), names(o)."),
          new Case(
              "table ends(end: int) init (5) expires at end",
              "table ends(end: int) init (5) expires at end;"),
          new Case(
              "table cards(n: int, key: string) key (n) sharded by key",
              "table cards(n: int, key: string) key (n) sharded by key;"
                  + " cards(n, k) :+ put(_, _, k, _, n)."));

  /** Wrong rules, and the text at which the error points. */
  public record Case(String blamed, String rules) {}

  private static final Pattern ARGUMENT = Pattern.compile("\\b[kojp_]\\b");

  private ShardingCases() {}

  /** Returns the rules of a case, with one or two string variables exchanged. */
  public static String mutant(Random random) {
    StringBuilder rules =
        new StringBuilder(
            random.nextBoolean()
                ? INDEPENDENT.get(random.nextInt(INDEPENDENT.size()))
                : SHARED.get(random.nextInt(SHARED.size())).rules());
    List<MatchResult> places = ARGUMENT.matcher(rules.toString()).results().toList();
    for (int edits = 1 + random.nextInt(2); edits > 0 && !places.isEmpty(); edits--) {
      int place = places.get(random.nextInt(places.size())).start();
      rules.setCharAt(place, "kkoj_".charAt(random.nextInt(5)));
    }
    return rules.toString();
  }

  /** Returns the service with further statements in its component. */
  public static String program(String statements) {
    return """
    program cases;
    request put(id: int, key: string, other: string, n: int) sharded by key -> done;
    request get(id: int, key: string, other: string) sharded by key -> value;
    reply done(id: int);
    reply value(id: int, n: int);
    service store survives 0 {
      table data(key: string, other: string, n: int) key (key, other) sharded by key;
      table rates(name: string, n: int) key (name) init ("a", 1), ("b", 2);
      fact known("a").
      data(k, o, n)  :+ put(_, _, k, o, n).
      done@c(id)     :~ put(c, id, _, _, _).
      value@c(id, 9) :~ get(c, id, k, o), data(k, o, 9). // rare, because a second reply fails the request
      %s
    }
    """
        .formatted(statements);
  }
}
