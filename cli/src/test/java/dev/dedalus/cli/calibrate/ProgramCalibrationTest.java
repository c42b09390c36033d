package dev.dedalus.cli.calibrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cost.Batching;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.planner.search.NodeLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProgramCalibrationTest {
  private static final Path SAMPLE = Path.of("../crds/samples/quorum-write.yaml");

  @Test
  void findsTheFactorsOfWhatWasMeasured() throws Exception {
    Inputs inputs = InputReader.read(SAMPLE, Map.of()).inputs().orElseThrow();
    var calibration = new ProgramCalibration(inputs.program(), inputs.workload(), inputs.profile());
    List<ProgramCalibration.Sample> samples = new ArrayList<>();
    for (int concurrency : List.of(2_000, 300, 16)) {
      double batch =
          Batching.of(inputs.workload().withConcurrency(concurrency), inputs.profile(), 1, 1)
              .requests();
      NodeLoad predicted = new NodeLoad(2, 100 / batch, 0, 0);
      samples.add(new ProgramCalibration.Sample(concurrency, predicted, 6 + 150 / batch));
    }

    ProgramCalibration.Fit fit = calibration.fit("store", samples);

    assertEquals(1.5, fit.fixedFactor(), 1e-6);
    assertEquals(3, fit.marginalFactor(), 1e-6);
    assertEquals(150, fit.fixedMicros(), 1e-4);
    assertEquals(6, fit.marginalMicros(), 1e-4);
    assertEquals(0, fit.error(), 1e-6);
  }
}
