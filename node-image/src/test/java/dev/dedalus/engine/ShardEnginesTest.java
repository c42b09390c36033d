package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The engines of one process share their generated class and nothing else. */
class ShardEnginesTest {
  private static final String NOTES =
      """
      program notes;
      request add(id: int, key: string) sharded by key -> added;
      reply added(id: int, keys: int, shard: int, of: int) per shard (keys, shard, of);
      component store {
        table note(key: string) sharded by key;
        note(k)               :- add(_, _, k).
        size(count(k))        :- note(k).
        added@c(id, n, g, of) :~ add(c, id, _), size(n), shard(g), shards(of).
      }
      """;

  @Test
  void eachShardHasItsOwnRowsAndIndex() {
    Placement placement = TwinNode.placement(NOTES).withShards(8).withShardPartitions("store", 3);
    List<CompiledNode> shards =
        new PartCompiler(placement).compileShards(placement.nodes().get(1), StepSettings.STANDARD);
    shards.forEach(shard -> shard.step(List.of(), StepBatch.EMPTY));

    assertEquals(3, shards.size());
    assertEquals("(1, 1, 3, 8)", add(shards.get(0), 1, "a"));
    assertEquals("(2, 1, 5, 8)", add(shards.get(2), 2, "b"));
    assertEquals("(3, 2, 3, 8)", add(shards.get(0), 3, "c"));
  }

  @Test
  void shardsAndIncarnationsOfTheStoreShareOneClass() {
    Placement placement = TwinNode.placement(ProgramLibrary.text("kv").orElseThrow()).withShards(2);
    for (PhysicalNode node : placement.nodes()) {
      if (node.instance() == 0) {
        PartCompiler compiler = new PartCompiler(placement);
        List<CompiledNode> shards = compiler.compileShards(node, StepSettings.STANDARD);
        assertSame(shards.get(0).generatedClass(), shards.get(1).generatedClass(), node.name());
        StepSettings restarted = StepSettings.STANDARD.withIncarnation(2);
        CompiledNode later = compiler.compileShards(node, restarted).getFirst();
        assertSame(shards.get(0).generatedClass(), later.generatedClass(), node.name());
      }
    }
  }

  private static String add(CompiledNode shard, int id, String key) {
    CompiledNode.Result result =
        shard.step(List.of(TwinNode.request("add", id, key)), StepBatch.EMPTY);
    return result.sends().getFirst().row().toString();
  }
}
