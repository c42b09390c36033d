package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.engine.io.NetworkContext;
import dev.dedalus.engine.storage.Pages;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.placement.Shard;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.transport.Transport;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A sender reuses the encoding of the previous message only if that has the same columns. */
class SentPagesTest {
  @Test
  void theFirstMessageOfAPageHasItsOwnColumns() {
    // The first row of the second page equals the unused cells at the previous row's offset.
    Placement placement =
        TwinNode.placement(
            """
            program pages;
            request spread(id: int, n: int) to any sender;
            channel told(x: int);
            component sender { told@r(n - i) :~ spread(_, _, n), receiver(r), i in 0..n. }
            component receiver { heard(x) :- told(x). }
            """);
    PhysicalNode sender = new PhysicalNode("sender", "sender", 0, 0);
    CompiledNode node = CompiledNode.of(placement, sender, StepSettings.STANDARD);
    Recorder sent = new Recorder();
    node.connect(
        new NetworkContext(placement, sender, Shard.WHOLE, 1, new WireRelations(placement), sent));
    node.step(List.of(), StepBatch.EMPTY);
    int rows = Pages.MASK + 1;
    node.step(List.of(TwinNode.request("spread", 1, rows)), StepBatch.EMPTY);
    assertEquals(rows + 1, sent.encodings.size());
  }

  private static final class Recorder implements Transport {
    final Set<String> encodings = new HashSet<>();

    @Override
    public void send(int to, int tag, RowBytes row) {
      encodings.add(HexFormat.of().formatHex(row.array(), 0, row.size()));
    }

    @Override
    public void send(String to, int tag, Value.@Nullable ClientValue client, Row row) {
      throw new AssertionError("compiled rules send bytes");
    }

    @Override
    public int number(String peer) {
      return 0;
    }

    @Override
    public void taken() {}

    @Override
    public void flush() {}

    @Override
    public boolean isBlocked() {
      return false;
    }

    @Override
    public void hold(boolean tooMany) {}
  }
}
