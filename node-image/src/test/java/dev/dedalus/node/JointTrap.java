package dev.dedalus.node;

import dev.dedalus.certificate.CertificateChecker;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Placements on which a shortcut in the joint steps gives a wrong result, and which random programs
 * seldom reach. Each has the coordinator's rules first. Of those, the first few are divided. The
 * event {@code scan} goes to all partitions.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
enum JointTrap {
  /** A write that equals the retained value of a register can still win by another column. */
  TIE(
      "",
      1,
      2,
      List.of(),
      """
      table best(v: int, k: int) key () keep max(v);
      table last(k: int, v: int) key (k) keep max(v);
      best(v, k) :- put(_, _, k, v).
      done@c(id, k) :~ ask(c, id, _), best(_, k).
      last(k, v) :- put(_, _, k, v).
      done@c(id, v) :~ put(c, id, k, _), last(k, v).
      """),

  /** A local step reads the coordinator's {@code elapsed}. */
  LOCAL_CLOCK(
      "",
      0,
      2,
      List.of(),
      """
      table epoch(e: int) init (0) keep max(e);
      epoch(e) :- ask(_, _, e).
      done@c(id, e) :~ ask(c, id, _), epoch(e).
      done@c(id, 10 * now + e) :~ put(c, id, _, _), self::clock(_, now), epoch(e).
      """),

  /** The coordinator must not gather a row that was written after it has read the clock. */
  GATHERED_LEASE(
      "",
      1,
      2,
      List.of(),
      """
      table lease(k: int, id: int) key (k) keep max(id);
      done@c(id, max(1000 * now + held)) :~ scan(c, id, now), lease(_, held).
      scan(c, id, now) :- ask(c, id, _), self::clock(_, now).
      lease(k, id) :- put(_, id, k, _).
      done@c(id, 0) :~ put(c, id, _, _).
      """),

  /** A replay lacks the volatile rows of {@code busy}, and must leave {@code idle} as it is. */
  VOLATILE_CONDITION(
      "keeps last, idle, events",
      0,
      3,
      List.of("event"),
      """
      table last(n: int) init (0) keep max(n);
      table busy(k: int);
      table idle(k: int, n: int);
      table events(k: int, n: int);
      last(n + 1) :+ ask(_, _, _), last(n).
      event(k, n) :- ask(_, _, k), last(n).
      done@c(id, n) :~ ask(c, id, _), last(n).
      busy(k) :+ put(_, _, k, _).
      idle(k, n) :+ event(k, n), k < 3, !busy(k).
      events(k, n) :+ event(k, n).
      done@c(id, 0) :~ put(c, id, _, _).
      """),

  /** A replay needs the epoch that its batches have read. Batches can follow prepared changes. */
  LOGGED_COPY(
      "",
      0,
      5,
      List.of("event"),
      """
      table last(n: int) init (0) keep max(n);
      table epoch(e: int) init (0) keep max(e);
      table events(k: int, n: int, e: int);
      table moved(k: int, e: int);
      last(n + 1) :+ ask(_, _, _), last(n).
      event(k, n) :- ask(_, _, k), k > 0, last(n).
      epoch(n) :+ ask(_, _, 0), last(n).
      done@c(id, n) :~ ask(c, id, 0), last(n).
      done@c(id, n) :~ ask(c, id, k), k > 0, last(n).
      events(k, n, e) :+ event(k, n), epoch(e).
      moved(k, e) :+ events(k, _, _), epoch(e).
      done@c(id, 0) :~ put(c, id, k, _), !events(k, _, _).
      """);

  private static final String PART = "store";

  private final String text;
  private final int divided;
  private final int central;
  private final List<String> pushed;

  JointTrap(String keeps, int divided, int central, List<String> pushed, String rules) {
    this.text =
        """
        program trap;
        request put(id: int, k: int, v: int) -> done;
        request ask(id: int, x: int) -> done;
        reply done(id: int, x: int);
        component store %s {
        %s}
        """
            .formatted(keeps, rules);
    this.divided = divided;
    this.central = central;
    this.pushed = pushed;
  }

  /** Returns the joint decoupling and a partitioning. */
  Replay plan(int partitions) {
    CheckedProgram program = CertificateChecker.compile(text, Map.of()).orElseThrow().logged();
    List<String> rules = IntStream.rangeClosed(1, central).mapToObj(rule -> "r" + rule).toList();
    List<Step> steps =
        List.of(
            Step.moving("joint-decoupling", PART, rules, "coordinator")
                .withKeys(
                    new TreeMap<>(text.contains("scan(") ? Map.of("scan", List.of()) : Map.of()))
                .withLinks(new Step.Links(rules.subList(0, divided), pushed, List.of())),
            Step.partitioning("co-hash-partitioning", PART, new TreeMap<>(), partitions));
    return switch (Replay.of(program, steps)) {
      case Replay.Followed(Replay replay) -> replay;
      case Replay.Stopped stopped -> throw new AssertionError(stopped);
    };
  }
}
