package dev.dedalus.workload;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Generates the fields of a workload's requests. The same seed and replies give the same fields.
 */
public final class RequestSource {
  /** A smaller number of values is not scaled down, because it would look like a hot key. */
  private static final int SCALED_VALUES_MIN = 8;

  private final List<RequestShape> shapes;
  private final WorkloadData data;
  private final double scale;
  private final SplittableRandom random;

  /** The fields of one name share a sequence, so that their requests rarely collide. */
  private final Map<List<Object>, LongSupplier> sequences = new HashMap<>();

  private final List<EarlierReplies> followers = new ArrayList<>();
  private long lastUnique;

  /**
   * Creates a source.
   *
   * @param shapes all kinds of requests, including those of the setup
   * @param scale the factor, at most 1, for the number of values of each field. Values that it has
   *     reduced take turns, because random draws would collide more often than real ones.
   */
  public RequestSource(List<RequestShape> shapes, WorkloadData data, double scale, long seed) {
    this.shapes = List.copyOf(shapes);
    this.data = data;
    this.scale = scale;
    this.random = new SplittableRandom(seed);
    // Runs with different seeds may load the same protocol.
    this.lastUnique = FieldValues.Recurring.COUNT_MAX + random.nextLong(1L << 48);
  }

  /** Returns the number of values that a setup request enumerates; 0 if it enumerates none. */
  public static int enumerated(RequestShape shape, List<RequestShape> others, WorkloadData data) {
    return shape
        .link(others, data)
        .map(field -> ((FieldValues.Recurring) shape.values(field, data)).count())
        .orElse(0);
  }

  /** Returns a generator of the requests of the workload. */
  public Supplier<Row> requests(RequestShape shape) {
    EarlierReplies earlier = new EarlierReplies(shape, data);
    if (earlier.isNeeded()) {
      followers.add(earlier);
    }
    return rows(shape, field -> numbers(shape, field), earlier);
  }

  /**
   * Returns a generator of setup requests. They take the values of each field in order, and shift
   * the other fields after each pass through the one that links them to the workload.
   */
  public Supplier<Row> setup(RequestShape shape) {
    Optional<Relation.Column> link = shape.link(shapes, data);
    long pass = link.isPresent() ? scaled(enumerated(shape, shapes, data)) : Long.MAX_VALUE;
    return rows(
        shape,
        field -> {
          if (!(shape.values(field, data) instanceof FieldValues.Recurring(int count, double _))) {
            return numbers(shape, field);
          }
          boolean shifts = !link.equals(Optional.of(field));
          return LongStream.iterate(0, i -> i + 1)
                  .map(i -> (shifts ? i + i / pass : i) % scaled(count))
                  .iterator()
              ::nextLong;
        },
        new EarlierReplies(shape, data));
  }

  /** Whether some request takes a field from an earlier reply. */
  public boolean needsReplies() {
    return !followers.isEmpty();
  }

  /** Records the first reply to a request. */
  public void replied(
      String name,
      List<Relation.Column> fields,
      Row request,
      List<Relation.Column> columns,
      Row reply) {
    Map<Relation.Column, Value> asked = byColumn(fields, request);
    Map<Relation.Column, Value> answered = byColumn(columns, reply);
    followers.forEach(follower -> follower.add(name, asked, answered));
  }

  private static Map<Relation.Column, Value> byColumn(List<Relation.Column> columns, Row row) {
    Map<Relation.Column, Value> values = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      values.put(columns.get(i), row.get(i));
    }
    return values;
  }

  private Supplier<Row> rows(
      RequestShape shape, Function<Relation.Column, LongSupplier> numbers, EarlierReplies earlier) {
    List<Supplier<Value>> fields =
        shape.fields().stream().map(field -> values(shape, field, numbers.apply(field))).toList();
    List<Optional<IntRange>> ranges =
        shape.fields().stream()
            .map(field -> Optional.ofNullable(shape.ranges().get(field.name())))
            .toList();
    return () -> {
      Map<Integer, Value> repeated = earlier.take();
      Value[] row = new Value[fields.size()];
      for (int i = 0; i < row.length; i++) {
        Value known = repeated.get(i);
        row[i] = known == null ? fields.get(i).get() : known;
        if (row[i] instanceof Value.IntValue(long number) && ranges.get(i).isPresent()) {
          row[i] = Value.of(ranges.get(i).get().wrap(number));
        }
      }
      return Row.wrap(row);
    };
  }

  private Supplier<Value> values(RequestShape shape, Relation.Column field, LongSupplier numbers) {
    boolean isStated =
        data.of(shape.name(), field.name()).isPresent()
            || shape.shardKey().equals(Optional.of(field.name()));
    // A key must have the same size in every request that names it.
    int bytes =
        shape.values(field, data) instanceof FieldValues.Recurring
            ? shapes.stream()
                .filter(other -> other.fields().contains(field))
                .mapToInt(RequestShape::payloadBytes)
                .min()
                .orElse(shape.payloadBytes())
            : shape.payloadBytes();
    NumberedValues values =
        new NumberedValues(bytes, isStated ? Long.MAX_VALUE : FieldValues.Recurring.INTEGERS);
    return () -> values.get(field.type(), numbers.getAsLong());
  }

  private LongSupplier numbers(RequestShape shape, Relation.Column field) {
    FieldValues stated = shape.values(field, data);
    // Until there is a reply, a field has its default values.
    FieldValues values =
        stated instanceof FieldValues.FromReply ? RequestShape.byDefault(field.type()) : stated;
    return values instanceof FieldValues.Recurring recurring
        ? sequences.computeIfAbsent(List.of(field.name(), recurring), _ -> numbers(recurring))
        : () -> ++lastUnique;
  }

  private LongSupplier numbers(FieldValues.Recurring values) {
    int count = scaled(values.count());
    if (values.zipf() > 0) {
      Zipf ranks = new Zipf(count, values.zipf());
      return () -> ranks.next(random);
    } else if (count == values.count()) {
      return () -> random.nextInt(count);
    }
    long stride =
        LongStream.iterate(1 + random.nextInt(count), next -> next + 1)
            .filter(next ->
                BigInteger.valueOf(next).gcd(BigInteger.valueOf(count)).equals(BigInteger.ONE))
            .findFirst()
            .orElseThrow();
    return LongStream.iterate(random.nextInt(count), last -> (last + stride) % count).iterator()
        ::nextLong;
  }

  private int scaled(int count) {
    return Math.max(Math.min(count, SCALED_VALUES_MIN), (int) Math.round(scale * count));
  }
}
