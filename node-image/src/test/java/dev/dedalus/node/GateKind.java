package dev.dedalus.node;

import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Replay;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The gates between durable parts, each on a program that {@link GateHistory} can judge. */
@SuppressWarnings("ImmutableEnumChecker") // The programs are immutable, and the map is a cache.
enum GateKind {
  ACKNOWLEDGED("eras", "asymmetric-decoupling", 6, "partial-partitioning"),
  KEYED("eras", "keyed-decoupling", 6, "co-hash-partitioning"),
  LOGGED("numbering", "keyed-decoupling", 13, "co-hash-partitioning"),

  /** A redundant rule makes the gate also log the event that is answered downstream. */
  LOGGED_WITH_REPLIES(
      "numbering",
      "keyed-decoupling",
      13,
      "co-hash-partitioning",
      "events(k, n, id) :+ told(k, _, id, n)."),
  JOINT("numbering", "joint-decoupling", 13, "co-hash-partitioning"),
  /** A redundant rule reads {@code elapsed}, so the partitions wait for barriers. */
  JOINT_WITH_BARRIERS(
      "numbering",
      "joint-decoupling",
      13,
      "co-hash-partitioning",
      "stored@c(id) :~ put(c, id, _), self::clock(_, t), t < 0."),
  /** Events are pushed and logged, but some of them and of the partitions' arrivals escape. */
  JOINT_WITH_LINKS(
      "numbering",
      "joint-decoupling",
      13,
      "co-hash-partitioning",
      "table sampled(n: int) keep max(n);",
      "sampled(n) :+ event(k, n, _), k == 0.",
      "sampled(id) :+ put(_, id, k), k < 2.",
      "sampled(n) :+ late(_, n), era(e), e % 4 == 0.");

  static final String UPSTREAM = "sequencer";

  final CheckedProgram program;
  private final Step decoupling;
  private final String partitioning;
  private final Map<Integer, Placement> placements = new ConcurrentHashMap<>();

  GateKind(String name, String rewrite, int moved, String partitioning, String... lastRules) {
    String text;
    try (InputStream in = GateKind.class.getResourceAsStream(name + ".ded")) {
      text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    text = text.substring(0, text.lastIndexOf('}')) + String.join("\n", lastRules) + "}";
    var checked = Checker.check(Parser.parse(name, text).program().orElseThrow(), Map.of());
    this.program = checked.program().orElseThrow(() -> new AssertionError(checked));
    List<String> rules = IntStream.rangeClosed(1, moved).mapToObj(rule -> "r" + rule).toList();
    List<String> gathered =
        program.component("store").rules().stream()
            .filter(rule -> !rule.implied() && rule.rule().head().relation().equals("sampled"))
            .map(CheckedRule::id)
            .toList();
    this.decoupling =
        Step.moving(
                rewrite,
                "store",
                Stream.concat(rules.stream(), gathered.stream()).toList(),
                UPSTREAM)
            .withLinks(
                gathered.isEmpty()
                    ? Step.Links.NONE
                    : new Step.Links(gathered, List.of("event", "told"), List.of()));
    this.partitioning = partitioning;
  }

  List<String> requests() {
    return program.requests().stream().map(Request::relation).toList();
  }

  /** Returns the steps for some partitions, and none for 0. */
  List<Step> steps(int partitions) {
    return partitions == 0
        ? List.of()
        : List.of(
            decoupling, Step.partitioning(partitioning, "store", new TreeMap<>(), partitions));
  }

  Placement placement(int partitions) {
    return placements.computeIfAbsent(
        partitions,
        _ ->
            switch (Replay.of(program, steps(partitions))) {
              case Replay.Followed(Replay replay) -> replay.placement();
              case Replay.Stopped stopped -> throw new AssertionError(stopped);
            });
  }
}
