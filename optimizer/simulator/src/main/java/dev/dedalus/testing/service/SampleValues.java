package dev.dedalus.testing.service;

import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Draws the values of generated requests. There are few of each type, so that requests collide.
 * They include the constants of the program, with which its rules are likely to compare them.
 */
final class SampleValues {

  /** A greater constant is probably a limit, up to which a rule might enumerate. */
  private static final long CONSTANT_MAX = 1_000;

  private static final List<Long> EXTREMES =
      List.of(Long.MIN_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 1L << 61, 0L, -1L);

  private final SplittableRandom random;
  private final Set<Value> stored = new LinkedHashSet<>();
  private final Set<Value> constants = new LinkedHashSet<>();

  SampleValues(ReplicatedService service, SplittableRandom random) {
    this.random = random;
    Stream.concat(
            service.tables().stream().flatMap(table -> table.init().stream()),
            service.component().facts().values().stream().flatMap(List::stream))
        .map(Row::values)
        .forEach(stored::addAll);
    constants.addAll(stored);
    for (ReplicatedService.ServiceRule rule : service.rules()) {
      List<Term> terms =
          rule.rule().body().stream().flatMap(item -> TermTree.of(item).stream()).toList();
      for (Term term : TermTree.all(terms)) {
        if (term instanceof Term.Constant constant) {
          constants.add(constant.value());
        } else if (term instanceof Term.Named named) {
          constants.add(named.value());
        }
      }
    }
    constants.removeIf(value ->
        value instanceof Value.IntValue(long n) && (n > CONSTANT_MAX || n < -CONSTANT_MAX));
  }

  /** Returns the key of a sharded request: one of two, or sometimes that of an initial row. */
  Value key(Type type, Optional<IntRange> range) {
    List<Value> known = ofType(stored, type, range);
    if (!known.isEmpty() && random.nextInt(3) == 0) {
      return known.get(random.nextInt(Math.min(2, known.size())));
    }
    Value drawn = range.map(this::inRange).orElseGet(() -> common(type));
    // Requests build on each other only if they share a key.
    return range.isEmpty() && type == Type.Basic.INT && random.nextInt(4) > 0 ? Value.of(1) : drawn;
  }

  /** Returns a value of a type, and within a range. */
  Value any(Type type, Optional<IntRange> range) {
    if (type == Type.Basic.INT && random.nextInt(6) == 0) {
      long extreme = oneOf(EXTREMES);
      return Value.of(range.map(one -> Math.clamp(extreme, one.low(), one.high())).orElse(extreme));
    }
    List<Value> known = ofType(constants, type, range);
    if (!known.isEmpty() && random.nextInt(type == Type.Basic.INT ? 4 : 2) == 0) {
      return oneOf(known);
    }
    return range
        .map(this::inRange)
        .orElseGet(() -> random.nextInt(5) == 0 ? rare(type) : common(type));
  }

  private static List<Value> ofType(Set<Value> values, Type type, Optional<IntRange> range) {
    return values.stream()
        .filter(value ->
            switch (value) {
              case Value.IntValue(long number) ->
                  type == Type.Basic.INT && range.map(one -> one.contains(number)).orElse(true);
              case Value.StringValue _ -> type == Type.Basic.STRING;
              case Value.BytesValue _ -> type == Type.Basic.BYTES;
              default -> false;
            })
        .toList();
  }

  /** Returns an end of a range, or a small value inside it. */
  private Value inRange(IntRange range) {
    return oneOf(
        LongStream.of(range.low(), range.high(), range.low() + 1, 1, 2, 3, 50, 500)
            .filter(range::contains)
            .distinct()
            .mapToObj(Value::of)
            .toList());
  }

  private Value common(Type type) {
    return switch (type) {
      case Type.Basic.INT -> Value.of(1 + random.nextInt(3));
      case Type.Basic.BOOL -> Value.of(random.nextBoolean());
      case Type.Basic.STRING -> Value.of(oneOf(List.of("a", "a", "b")));
      case Type.Basic.BYTES -> Value.bytes(oneOf(List.of("a", "a", "b")));
      case Type.Basic.NODE -> Value.NodeValue.NOBODY;
      case Type.Basic.CLIENT -> Value.ClientValue.NOBODY;
      case Type.Tuple(List<Type> elements) ->
          new Value.TupleValue(elements.stream().map(this::element).toList());
      case Type.SetOf(Type element) ->
          new Value.SetValue(
              IntStream.range(0, random.nextInt(4)).mapToObj(_ -> element(element)).toList());
    };
  }

  private Value element(Type type) {
    return any(type, Optional.empty());
  }

  private Value rare(Type type) {
    return switch (type) {
      case Type.Basic.INT -> Value.of(oneOf(List.of(0, 0, -1, 50, 500)));
      case Type.Basic.STRING -> Value.of(oneOf(List.of("", "ab")));
      case Type.Basic.BYTES -> Value.bytes(oneOf(List.of("", "ab")));
      default -> common(type);
    };
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
