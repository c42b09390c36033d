package dev.dedalus.testing.sharding;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.testing.sharding.ValueOrigins.Kind;
import dev.dedalus.testing.sharding.ValueOrigins.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds stored data that requests share although a key separates them. Unlike a simulation, it does
 * not need a reply that shows the damage. It ignores rows that a rule finds by a session or a
 * generated number, so an empty result proves nothing.
 */
public final class KeyDataflow {
  private final CheckedProgram program;
  private final List<Lookup> lookups;

  /** Analyzes a program. */
  public KeyDataflow(CheckedProgram program) {
    this.program = program;
    this.lookups = Lookup.in(program);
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
        .filter(each -> program.global(each.getKey()).columns().get(each.getValue()).name().equals(field))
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
        edited.sharding().isDeclared() && !edited.sharding().requests().equals(program.sharding().requests());
    Optional<String> sharded = hasNewShards ? after.sharedByShards() : Optional.empty();
    return sharded.or(() -> after.lookups.stream().flatMap(each -> narrowed(each).stream()).findFirst());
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
                .filter(lookup -> lookup.results().stream().noneMatch(each -> each.has(Kind.SESSION)))
                .findFirst()
                .map(lookup -> inOtherShard(lookup, lookup.joins().getFirst())));
  }

  private List<Lookup> acrossShards() {
    return lookups.stream()
        .filter(Lookup::isByFields)
        .filter(lookup -> lookup.joins().stream().noneMatch(join -> join.written().isKey() && join.sought().isKey()))
        .toList();
  }

  private static String inOtherShard(Lookup lookup, Lookup.Join join) {
    return "one request writes `%s` under %s, and a request in another shard can read it under %s"
        .formatted(lookup.table(), name(join.written()), name(join.sought()));
  }

  /** Describes a lookup of an edited program that must match more than the fields it had before. */
  private Optional<String> narrowed(Lookup after) {
    Optional<Lookup> counterpart =
        lookups.stream()
            .filter(each -> each.table().equals(after.table()) && each.head().equals(after.head()))
            .max(Comparator.comparingInt(each -> each.joins().size()))
            .filter(each -> each.isByFields() && each.joins().size() < after.joins().size());
    if (counterpart.isEmpty()) {
      return Optional.empty();
    }
    Lookup before = counterpart.get();
    List<Shape> known = new ArrayList<>(before.joins().stream().map(Lookup.Join::written).toList());
    if (before.literal().arguments().size() == after.literal().arguments().size()) {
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
                .formatted(before.table(), name(shared.written()), name(shared.sought()), name(added)));
  }

  private static List<String> fields(Shape shape) {
    return shape.leaves().stream().map(leaf -> leaf.origin().field()).distinct().sorted().toList();
  }

  private static String name(Shape shape) {
    return shape.has(Kind.GENERATED) ? "a generated value" : "`" + String.join("` or `", fields(shape)) + "`";
  }
}
