package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the performance page's plot shows its table. {@code -Daccept=true} redraws it. */
class ThroughputPlotTest {
  private static final Path PAGE = Path.of("../docs/reference/performance.md");

  @Test
  void thePlotShowsTheTable() throws IOException {
    ThroughputPlot plot = new ThroughputPlot(ThroughputPlot.read(Files.readAllLines(PAGE)));
    Golden.check(PAGE.resolveSibling("throughput.svg"), plot.svg());
  }

  @Test
  void pointsAreActualPodsAndMeasuredSpeedUps() {
    List<String> page =
        List.of(
            "| Sample | `maxPods` | Pods | Speed-up | Predicted |",
            "| --- | --- | --- | --- | --- |",
            "| `voting` | 14 | 13 | 4.39 | 5.07 |",
            "",
            "| Another | table |");
    assertEquals(List.of(new ThroughputPlot.Point("voting", 13, 4.39)), ThroughputPlot.read(page));
  }
}
