package dev.dedalus.engine;

import static dev.dedalus.engine.TwinNode.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.Placement;
import dev.dedalus.value.Fact;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the rows that scans of large tables read, and checks when their indexes are built. */
class OrderedIndexCostTest {
  private static final int ROWS = 10_000;

  private static final String EXPIRY =
      """
      program expiry;
      request fill(id: int, shard: int, rows: int) sharded by shard;
      request expire(id: int, shard: int, time: int) sharded by shard -> expired;
      request below(id: int, shard: int, number: int) sharded by shard -> expired;
      reply expired(id: int, last: int);
      component store {
        table data(deadline: int, number: int) until gone(number);
        data(id, n)        :+ fill(_, id, _, rows), n in 1..rows.
        due(d, n, index()) :- expire(_, _, _, t), data(d, n), d <= t.
        gone(n)            :- due(_, n, i), i < 100.
        expired@c(id, max(n)) :~ expire(c, id, _, _), gone(n).
        expired@c(id, count(n)) :~ below(c, id, _, m), data(_, n), n < m.
      }
      """;

  private static final String PAGES =
      """
      program pages;
      request put(id: int, key: string);
      request keep(id: int, every: int);
      request list(id: int, after: string) -> listed;
      reply listed(id: int, key: string);
      component store {
        table data(key: string, id: int) until dropped(id);
        data(k, id)       :+ put(_, id, k).
        dropped(id)       :- keep(_, _, n), data(_, id), id % n != 0.
        listed@c(id, min(k)) :~ list(c, id, after), data(k, _), k > after.
      }
      """;

  /** The scan builds all, some or none of the index. */
  @ParameterizedTest
  @ValueSource(ints = {ROWS, 32_767, 32_768, 34_000, 100_000})
  void theFirstTopNReadsNRowsAlthoughAllTie(int rows) {
    CompiledNode node = start(EXPIRY);
    step(node, request("fill", 5, 0, rows));

    assertEquals("[(1, 100)]", step(node, request("expire", 1, 0, 5)));
    assertEquals("[(2, 200)]", step(node, request("expire", 2, 0, 5)));
    assertEquals("[]", step(node, request("expire", 3, 0, 4)));
    assertEquals(200, visited(node));
  }

  @Test
  void shardsThatShareAClassHaveTheirOwnIndexes() {
    Placement placement = TwinNode.placement(EXPIRY).withShards(2);
    List<CompiledNode> shards =
        new PartCompiler(placement)
            .compileShards(placement.nodes().getFirst(), StepSettings.STANDARD);
    shards.forEach(OrderedIndexCostTest::step);
    step(shards.getFirst(), request("fill", 5, 0, ROWS));
    step(shards.getLast(), request("fill", 9, 0, ROWS));

    assertEquals(shards.getFirst().generatedClass(), shards.getLast().generatedClass());
    assertEquals("[(1, 100)]", step(shards.getFirst(), request("expire", 1, 0, 5)));
    assertEquals("[]", step(shards.getLast(), request("expire", 1, 0, 5)));
    assertEquals(List.of(100L, 0L), shards.stream().map(OrderedIndexCostTest::visited).toList());
  }

  @Test
  void aRangeIsIndexedWhileItsScansOutweighTheUpdates() {
    CompiledNode node = start(EXPIRY);
    step(node, request("fill", 5, 0, ROWS));

    assertEquals(ROWS, cost(node, request("below", 1, 0, 4)));
    IntStream.range(0, 25).forEach(_ -> step(node, request("below", 1, 0, 4)));
    assertEquals(3, cost(node, request("below", 1, 0, 4)));

    step(node, request("fill", 6, 0, ROWS));
    assertEquals(2 * ROWS, cost(node, request("below", 1, 0, 4)));
  }

  @Test
  void theOrderSurvivesTheCompactionOfValues() {
    CompiledNode node = start(PAGES);
    String padding = "x".repeat(500);
    step(
        node,
        IntStream.range(0, ROWS)
            .map(i -> i * 7 % ROWS)
            .mapToObj(i -> request("put", i, (ROWS + i) + padding))
            .toArray(Fact[]::new));
    long allocated = node.contents().codec().blobs().allocatedBytes();

    step(node, request("keep", 0, 100));
    step(node, request("put", 1, "15001"));
    IntStream.range(0, 100).forEach(_ -> step(node, request("list", 1, "")));

    assertTrue(node.contents().codec().blobs().allocatedBytes() < allocated / 2);
    assertEquals("[(1, \"15001\")]", step(node, request("list", 1, "15000y")));
    assertEquals("[(1, \"15100" + padding + "\")]", step(node, request("list", 1, "15001")));
    assertEquals(1, cost(node, request("list", 1, "15001")));
  }

  @Test
  void aViewFindsTheNextLeastRowWithoutAScan() {
    CompiledNode node =
        start(
            """
            program jobs;
            request fill(id: int, rows: int);
            request take(id: int) -> taken;
            reply taken(id: int, job: int);
            component queue {
              table job(number: int) until done(number);
              job(n)         :+ fill(_, _, rows), n in 1..rows.
              oldest(min(n)) :- job(n).
              done(n)        :- take(_, _), oldest(n).
              taken@c(id, n) :~ take(c, id), done(n).
            }
            """);
    step(node, request("fill", 0, ROWS));
    IntStream.range(0, 25).forEach(_ -> step(node, request("take", 1)));

    assertEquals(1, cost(node, request("take", 1)));
    assertEquals("[(1, 27)]", step(node, request("take", 1)));
  }

  private static CompiledNode start(String program) {
    Placement placement = TwinNode.placement(program);
    CompiledNode node =
        CompiledNode.of(placement, placement.nodes().getFirst(), StepSettings.STANDARD);
    step(node);
    return node;
  }

  private static String step(CompiledNode node, Fact... arrivals) {
    return node.step(List.of(arrivals), StepBatch.EMPTY).sends().stream()
        .map(message -> message.row().toString())
        .toList()
        .toString();
  }

  private static long cost(CompiledNode node, Fact request) {
    long before = visited(node);
    step(node, request);
    return visited(node) - before;
  }

  private static long visited(CompiledNode node) {
    return node.contents().stores().ordered().visited();
  }
}
