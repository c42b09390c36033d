package dev.dedalus.workload;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.FieldValues;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.WorkloadData;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestSourceTest {
  private static final CheckedProgram STORE =
      Programs.checked(
          """
          program store;
          request put(id: int, key: string, value: bytes) -> stored;
          request get(id: int, key: string, version: int) -> found;
          reply stored(id: int, version: int);
          reply found(id: int);
          component server {
            stored@c(id, id) :~ put(c, id, _, _).
            found@c(id)      :~ get(c, id, _, _).
          }
          test reads { clients 2 send 2 of put("a", _), get("a", version); }
          """);
  private static final RequestShape PUT = RequestShape.of(STORE, "put", 100);
  private static final RequestShape GET = RequestShape.of(STORE, "get", 16);
  private static final List<Relation.Column> STORED = STORE.global("stored").columns();

  private static RequestSource source(String field, FieldValues values, double scale) {
    return new RequestSource(List.of(PUT, GET), WorkloadData.NONE.with(field, values), scale, 1);
  }

  private static List<Value> column(Supplier<Row> requests, int column, int count) {
    return Stream.generate(requests).limit(count).map(row -> row.get(column)).toList();
  }

  @Test
  void stringsRecurAndPayloadsDoNot() {
    Supplier<Row> puts = new RequestSource(List.of(PUT), WorkloadData.NONE, 1, 1).requests(PUT);
    assertEquals(10_000, Set.copyOf(column(puts, 0, 200_000)).size());
    assertEquals(20_000, Set.copyOf(column(puts, 1, 20_000)).size());
    assertEquals(100, ((Value.BytesValue) puts.get().get(1)).array().length);
  }

  @Test
  void aSetupStoresEveryKeyThatAnotherSourceReads() {
    FieldValues keys = new FieldValues.Recurring(50, 0);
    assertEquals(
        Set.copyOf(column(source("key", keys, 1).setup(PUT), 0, 50)),
        Set.copyOf(column(source("key", keys, 1).requests(GET), 0, 2_000)));
  }

  @Test
  void scaledValuesTakeTurns() {
    Supplier<Row> gets = source("key", new FieldValues.Recurring(1_000, 0), 0.1).requests(GET);
    assertEquals(Set.copyOf(column(gets, 0, 100)), Set.copyOf(column(gets, 0, 100)));
    assertEquals(100, Set.copyOf(column(gets, 0, 100)).size());
  }

  @Test
  void onlyTheNamedRequestHasUniqueKeys() {
    RequestSource source = source("put.key", new FieldValues.Unique(), 1);
    assertEquals(30_000, Set.copyOf(column(source.requests(PUT), 0, 30_000)).size());
    assertTrue(Set.copyOf(column(source.requests(GET), 0, 30_000)).size() <= 10_000);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 1, 2})
  void zipfianRanksHaveTheirShares(double exponent) {
    Zipf ranks = new Zipf(4, exponent);
    SplittableRandom random = new SplittableRandom(1);
    double[] shares = new double[4];
    IntStream.range(0, 100_000).forEach(_ -> shares[ranks.next(random)] += 1e-5);
    double[] weights =
        IntStream.rangeClosed(1, 4).mapToDouble(rank -> Math.pow(rank, -exponent)).toArray();
    double sum = Arrays.stream(weights).sum();
    assertArrayEquals(Arrays.stream(weights).map(weight -> weight / sum).toArray(), shares, 0.005);
  }

  @Test
  void aRequestContinuesEachOfTheLatestExchanges() {
    RequestSource source = source("version", new FieldValues.FromReply("version"), 1);
    Supplier<Row> gets = source.requests(GET);
    for (int version = 0; version <= EarlierReplies.REPLIES_MAX; version++) {
      source.replied(
          "put",
          PUT.fields(),
          Row.of(Value.of("k" + version), Value.bytes("v")),
          STORED,
          Row.of(Value.of(0), Value.of(version)));
    }
    Row echoed = Row.of(Value.of("echo"), Value.of(7));
    source.replied("get", GET.fields(), echoed, STORED, Row.of(Value.of(0), Value.of(7)));
    for (int i = 0; i < 2 * EarlierReplies.REPLIES_MAX; i++) {
      int version = 1 + i % EarlierReplies.REPLIES_MAX;
      assertEquals(Row.of(Value.of("k" + version), Value.of(version)), gets.get());
    }
  }

  @Test
  void testsSupplyWhatAWorkloadLeavesOut() {
    Workload plain = Workload.equalShares(STORE);
    WorkloadData tested = TestedData.complete(STORE, plain).data();
    assertEquals(Map.of("get.version", new FieldValues.FromReply("version")), tested.fields());
    assertEquals(List.of(new WorkloadData.Setup("put", 10_000, 16)), tested.setup());
    Workload stated =
        plain.with(
            new WorkloadData(
                new TreeMap<>(Map.of("version", new FieldValues.Unique())),
                List.of(new WorkloadData.Setup("put", 0, 16))));
    assertEquals(stated, TestedData.complete(STORE, stated));
  }
}
