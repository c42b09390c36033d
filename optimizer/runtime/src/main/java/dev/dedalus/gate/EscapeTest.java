package dev.dedalus.gate;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.StandingRelations;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether a row may change something that only a joint step may change
 * (docs/internals/joint-steps.md#the-escape-test). It follows the partitions' rules from that one
 * row, and reads no keyed table, so a step is safe if each of its rows is. Used by one thread.
 */
public final class EscapeTest {
  /** The limit on the rows that one test follows. Beyond it, the row escapes. */
  static final int CHANGES_MAX = 1_000;

  /** The limit on the remembered results. */
  static final int RESULTS_MAX = 1_024;

  private final Set<String> stops;

  /** The inferences from which a stop can be reached, by the relation of their literal. */
  private final Map<String, List<Trigger>> triggers = new TreeMap<>();

  private final Map<String, SortedSet<Integer>> decisive = new HashMap<>();
  private final Copies copies;
  private final Map<Change, Boolean> results = new HashMap<>();

  /** A row that may come or go, with its known values by column. */
  private record Change(String relation, Map<Integer, Value> columns) {}

  private EscapeTest(Placement placement, Gate gate, Set<String> sources, Set<String> stops) {
    this.stops = stops;
    List<Trigger> all = stops.isEmpty() ? List.of() : triggers(placement, gate, sources);
    Set<String> leading = new HashSet<>(stops);
    List<Trigger> useful;
    do {
      useful = all.stream().filter(trigger -> leading.contains(trigger.head().relation())).toList();
    } while (leading.addAll(useful.stream().map(trigger -> trigger.literal().relation()).toList()));
    useful.forEach(trigger ->
        triggers
            .computeIfAbsent(trigger.literal().relation(), _ -> new ArrayList<>())
            .add(trigger));
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (Trigger trigger : useful) {
        String relation = trigger.literal().relation();
        // A node knows which timers are due before it takes their rows.
        hasGrown |=
            !placement.part(gate.to()).hasKeyedTimer(relation)
                && columns(relation)
                    .addAll(trigger.decisiveColumns(columns(trigger.head().relation())));
      }
    }
    this.copies = new Copies(useful.stream().flatMap(Trigger::copies).toList());
  }

  /** Creates the test for a partition's own arrivals, which must not reach a link up. */
  static EscapeTest ofArrivals(Placement placement, Gate gate) {
    return new EscapeTest(placement, gate, ownArrivals(placement, gate), gate.links().up());
  }

  private static Set<String> ownArrivals(Placement placement, Gate gate) {
    Part part = placement.part(gate.to());
    return part.rules().stream()
        .flatMap(rule -> rule.positiveRelations().stream())
        .filter(name ->
            !gate.carries(name)
                && !name.equals(Relation.CLOCK)
                && placement
                    .relation(part.component(), name)
                    .filter(Relation::isArrival)
                    .isPresent())
        .collect(Collectors.toSet());
  }

  /** Creates the test for pushed rows, which must not reach a guarded relation either. */
  static EscapeTest ofPushes(Placement placement, Gate gate) {
    Set<String> stops = new HashSet<>(gate.links().up());
    stops.addAll(gate.links().guarded());
    return new EscapeTest(placement, gate, gate.pushed(), stops);
  }

  /**
   * Returns the own arrivals and the pushed channels from which a link or relation can be reached.
   */
  public static SortedSet<String> sourcesOf(String stop, Placement placement, Gate gate) {
    SortedSet<String> sources = new TreeSet<>(gate.pushed());
    if (gate.carries(stop)) {
      sources.addAll(ownArrivals(placement, gate));
    }
    sources.removeIf(
        Predicate.not(new EscapeTest(placement, gate, sources, Set.of(stop))::concerns));
    return sources;
  }

  private static List<Trigger> triggers(Placement placement, Gate gate, Set<String> sources) {
    Part part = placement.part(gate.to());
    StandingRelations standing =
        StandingRelations.of(
            placement, gate, placement.readsClock(part) ? Set.of(Relation.CLOCK) : Set.of());
    Set<String> populated = new HashSet<>(standing.downstream());
    populated.addAll(sources);
    List<CheckedRule> live;
    do {
      live =
          part.rules().stream()
              .filter(rule ->
                  changesRows(rule, gate) && populated.containsAll(rule.positiveRelations()))
              .toList();
    } while (populated.addAll(live.stream().map(rule -> rule.rule().head().relation()).toList()));
    Map<String, String> copies = copies(part, standing.tables());
    List<Trigger> triggers = new ArrayList<>();
    for (CheckedRule rule : live) {
      rule.literals().stream()
          .filter(
              literal -> !literal.negated() && !standing.downstream().contains(literal.relation()))
          .findFirst()
          .map(List::of)
          .orElse(rule.literals())
          .forEach(literal -> triggers.add(Trigger.of(literal, rule.rule(), copies)));
    }
    return triggers;
  }

  private static boolean changesRows(CheckedRule rule, Gate gate) {
    return switch (rule.rule().kind()) {
      case NOW, NEXT, FORGET -> true;
      case SEND -> gate.carries(rule.rule().head().relation());
      case AFTER -> false;
    };
  }

  /** Maps the tables of the gate, and the relations that only receive one, to their channels. */
  private static Map<String, String> copies(Part part, Set<String> tables) {
    Map<String, String> copies = new HashMap<>();
    tables.forEach(channel -> copies.put(channel, channel));
    part.rules().stream()
        .collect(Collectors.groupingBy(rule -> rule.rule().head().relation()))
        .forEach((relation, rules) -> {
          Rule rule = rules.getFirst().rule();
          if (rules.size() == 1
              && rules.getFirst().generatingStep() > 0
              && rule.kind() == Rule.Kind.NOW
              && rule.body().size() == 1
              && rule.body().getFirst() instanceof BodyItem.Literal read
              && tables.contains(read.relation())
              && read.arguments().equals(rule.head().arguments())) {
            copies.put(relation, read.relation());
          }
        });
    return copies;
  }

  private SortedSet<Integer> columns(String relation) {
    return decisive.computeIfAbsent(relation, _ -> new TreeSet<>());
  }

  /** Follows the changes of the links down in a joint step. */
  void apply(List<StepBatch.Entry> changes) {
    if (copies.apply(changes)) {
      results.clear();
    }
  }

  /** Whether any row of a relation could escape. */
  public boolean concerns(String relation) {
    return triggers.containsKey(relation) || stops.contains(relation);
  }

  /** Returns the only columns of a relation on which a result depends. A timer has none. */
  public SortedSet<Integer> decisiveColumns(String relation) {
    return Collections.unmodifiableSortedSet(columns(relation));
  }

  /** Whether a row escapes, given the values of its {@link #decisiveColumns}. */
  public boolean escapes(String relation, IntFunction<Value> row) {
    if (!concerns(relation)) {
      return false;
    }
    Map<Integer, Value> known = new TreeMap<>();
    columns(relation).forEach(column -> known.put(column, row.apply(column)));
    if (results.size() == RESULTS_MAX) {
      results.clear();
    }
    return results.computeIfAbsent(new Change(relation, known), this::reachesStop);
  }

  private boolean reachesStop(Change start) {
    Set<Change> seen = new HashSet<>(Set.of(start));
    for (Deque<Change> open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
      Change change = open.remove();
      if (stops.contains(change.relation()) || seen.size() > CHANGES_MAX) {
        return true;
      }
      for (Trigger trigger : triggers.getOrDefault(change.relation(), List.of())) {
        String head = trigger.head().relation();
        trigger.infer(change.columns(), columns(head), copies).stream()
            .map(columns -> new Change(head, columns))
            .filter(seen::add)
            .forEachOrdered(open::add);
      }
    }
    return false;
  }
}
