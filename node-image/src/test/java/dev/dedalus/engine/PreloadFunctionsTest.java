package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.function.FunctionException;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import dev.dedalus.wal.ChangeBuffer;
import dev.dedalus.wal.DurableRowSink;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No custom function is called before the first step, whose rows may be different. */
class PreloadFunctionsTest {
  @TempDir private Path temporary = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "packed(pack(k)) :- item(k).",
        "packed(b) :- item(k), pack(k, b).",
        "packed(b) :- !item(0), b = pack(1)."
      })
  void aFunctionFailsOnlyInTheFirstStep(String rule) throws Exception {
    Placement placement =
        TwinNode.placement(
            """
            program shelf;
            request put(k: int);
            function pack(v: int) -> (b: bytes) pure;
            component shelf {
              table item(k: int);
              item(k) :- put(_, k).
              %s
            }
            """
                .formatted(rule));
    try (URLClassLoader loader = FailingPack.install(temporary)) {
      PhysicalNode place = placement.nodes().getFirst();
      StepSettings settings = StepSettings.STANDARD.withFunctions(FunctionRegistry.in(loader));
      CompiledNode node = CompiledNode.of(placement, place, settings);
      SyntheticRows rows = new SyntheticRows(WalSchema.of(placement, place, ""), Set.of("item"));
      DurableRowSink sink = node.keep(rows.schema().relations(), 0, new ChangeBuffer());
      rows.handOut(1, 3, true, sink);
      sink.endBatch();
      assertThrows(FunctionException.class, () -> node.step(List.of(), StepBatch.EMPTY));
    }
  }
}
