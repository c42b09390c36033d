package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.sharding.ValueOrigins.Kind;
import dev.dedalus.testing.sharding.ValueOrigins.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds stored data that requests share although a key separates them. Unlike a simulation, it does
 * not need a reply that shows the damage. It cannot follow a computed key, so an empty result
 * proves nothing.
 */
public final class KeyDataflow {
  private final CheckedProgram program;
  private final List<Lookup> lookups;

  /** Analyzes a program. */
  public KeyDataflow(CheckedProgram program) {
    this.program = program;
    this.lookups = Lookup.in(program, Set.of());
  }

  /** Finds a table that is written under another field and read under the key, or the reverse. */
  Optional<IndependenceVerdict.Counterexample> crossedKey() {
    for (Lookup lookup : acrossShards()) {
      for (Lookup.Join join : lookup.joins()) {
        if (join.written().isKey() || join.sought().isKey()) {
          return Optional.of(
              new IndependenceVerdict.Counterexample(
                  CounterexampleText.keySpan(program, requestWithKey(join)),
                  inOtherShard(lookup, join),
                  List.of(),
                  CounterexampleText.REMEDY));
        }
      }
    }
    return Optional.empty();
  }

  private String requestWithKey(Lookup.Join join) {
    Shape key = join.sought().isKey() ? join.sought() : join.written();
    String field = key.leaves().iterator().next().origin().field();
    return program.sharding().requests().entrySet().stream()
        .filter(each ->
            program.global(each.getKey()).columns().get(each.getValue()).name().equals(field))
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  /**
   * Describes data that this program shares among requests and that an edit of it separates, by
   * {@code sharded by} or by a carried key.
   *
   * @return a clause that can follow "because"
   */
  public Optional<String> separatedBy(CheckedProgram edited) {
    KeyDataflow after = new KeyDataflow(edited);
    boolean hasNewShards =
        edited.sharding().isDeclared()
            && !edited.sharding().requests().equals(program.sharding().requests());
    Optional<String> sharded = hasNewShards ? after.sharedByShards() : Optional.empty();
    return sharded
        .or(() -> after.lookups.stream().flatMap(each -> narrowed(each).stream()).findFirst())
        .or(() -> ambiguousNumber(after));
  }

  /**
   * Also finds a lookup that does not involve the key at all. An author may know that its field
   * determines the key, but a suggested edit cannot assume that.
   */
  private Optional<String> sharedByShards() {
    return crossedKey()
        .map(IndependenceVerdict.Counterexample::message)
        .or(() ->
            acrossShards().stream()
                .filter(lookup -> !lookup.findsRequests())
                .findFirst()
                .map(lookup -> inOtherShard(lookup, lookup.joins().getFirst())));
  }

  private List<Lookup> acrossShards() {
    return lookups.stream()
        .filter(Lookup::isByFields)
        .filter(lookup ->
            lookup.joins().stream()
                .noneMatch(join -> join.written().isKey() && join.sought().isKey()))
        .toList();
  }

  private static String inOtherShard(Lookup lookup, Lookup.Join join) {
    return "one request writes `%s` under %s, and a request in another shard can read it under %s"
        .formatted(lookup.table(), name(join.written()), name(join.sought()));
  }

  /** Describes a lookup of an edited program that must match more than the fields it had before. */
  private Optional<String> narrowed(Lookup after) {
    Optional<Lookup> counterpart =
        counterpart(after)
            .filter(each -> each.isByFields() && each.joins().size() < after.joins().size());
    if (counterpart.isEmpty()) {
      return Optional.empty();
    }
    Lookup before = counterpart.get();
    List<Shape> known = new ArrayList<>(before.joins().stream().map(Lookup.Join::written).toList());
    if (before.arity() == after.arity()) {
      // A value that the rule took from this row can return to it after a round trip.
      known.addAll(before.results());
    }
    Lookup.Join shared = before.joins().getFirst();
    return after.joins().stream()
        .map(Lookup.Join::written)
        .filter(added -> known.stream().noneMatch(each -> fields(each).equals(fields(added))))
        .findFirst()
        .map(added ->
            "one request writes `%s` under %s and another reads it under %s, but the edit separates the rows by %s"
                .formatted(
                    before.table(), name(shared.written()), name(shared.sought()), name(added)));
  }

  private Optional<Lookup> counterpart(Lookup after) {
    return lookups.stream()
        .filter(each -> each.table().equals(after.table()) && each.head().equals(after.head()))
        .max(Comparator.comparingInt(each -> each.joins().size()));
  }

  /** Describes a lookup by a number alone, after the edit has given each key its own counter. */
  private Optional<String> ambiguousNumber(KeyDataflow after) {
    Map<String, Shape> keys = new TreeMap<>();
    for (Lookup lookup : after.lookups) {
      if (counterpart(lookup)
          .filter(before -> before.joins().isEmpty() && before.arity() < lookup.arity())
          .isPresent()) {
        lookup.joins().stream()
            .map(Lookup.Join::written)
            .filter(key -> !key.has(Kind.GENERATED))
            .forEach(key -> keys.putIfAbsent(lookup.table(), key));
      }
    }
    for (Lookup lookup : Lookup.in(after.program, keys.keySet())) {
      for (Map.Entry<String, Shape> counter : keys.entrySet()) {
        var number =
            new ValueOrigins.Leaf(
                List.of(), new ValueOrigins.Origin(Kind.GENERATED, counter.getKey()));
        List<String> compared =
            lookup.joins().stream().flatMap(join -> fields(join.written()).stream()).toList();
        if (lookup.joins().stream()
                .anyMatch(join ->
                    join.written().leaves().contains(number)
                        && join.sought().leaves().contains(number))
            && !compared.contains("id")
            && Collections.disjoint(compared, fields(counter.getValue()))) {
          return Optional.of(
              "the numbers of `%s` are unique only within one %s, but a rule finds rows of `%s` by the number alone"
                  .formatted(counter.getKey(), name(counter.getValue()), lookup.table()));
        }
      }
    }
    return Optional.empty();
  }

  private static List<String> fields(Shape shape) {
    return shape.leaves().stream().map(leaf -> leaf.origin().field()).distinct().sorted().toList();
  }

  private static String name(Shape shape) {
    return shape.has(Kind.GENERATED)
        ? "a generated value"
        : "`" + String.join("` or `", fields(shape)) + "`";
  }
}
