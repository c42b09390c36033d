package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The gate pushes and logs events. Those of one key, and the reads of another, change a table of
 * the coordinator, so they take joint steps with a link up.
 */
class LinksUpIT extends NumberingIT {
  private static final String JOINT_STEPS = "dedalus_joint_steps_total";
  private static final String SAMPLING =
      """
        table sampled(n: int) keep max(n);
        sampled(n)     :+ event(k, n, _), k == 0.
        sampled(n + 1) :+ get(_, _, k), k == 2, newest(k, n).
      }
      """;

  LinksUpIT() {
    super("joint-decoupling");
  }

  @Override
  String program() throws IOException {
    String text = Files.readString(Path.of("..", PROGRAM));
    return Files.writeString(
            work.resolve("numbering.ded"), text.substring(0, text.lastIndexOf('}')) + SAMPLING)
        .toString();
  }

  /** The added rules have high ids, because each {@code else} before them doubles a rule. */
  @Override
  IntStream movedRules() {
    return IntStream.concat(super.movedRules(), IntStream.of(35, 36));
  }

  @Override
  String links() {
    return ", \"divided\": [\"r35\", \"r36\"], \"pushed\": [\"event\", \"told\"]";
  }

  @Test
  void onlyTheRowsThatEscapeTakeJointSteps() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      assertEquals(1, load.add(1).get());
      double first = metric(running, JOINT_STEPS);
      assertEquals(1, load.last(1).get());
      assertEquals(first, metric(running, JOINT_STEPS));

      assertEquals(1, load.last(2).get());
      assertEquals(first + 1, metric(running, JOINT_STEPS));

      // The coordinator already has the number 2, so the filter drops this write.
      assertEquals(2, load.add(0).get());
      assertEquals(first + 1, metric(running, JOINT_STEPS));

      assertEquals(3, load.add(0).get());
      assertEquals(3, load.last(0).get());
      assertEquals(first + 2, metric(running, JOINT_STEPS));
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
    }
  }

  @Test
  @Tag("slow-kills")
  void aStoppedPartitionStopsTheCoordinatorUntilItContinues() throws Exception {
    try (Running running = start(2);
        NumberingLoad load = new NumberingLoad(running)) {
      assertEquals(1, load.add(1).get());
      running.signal("STOP", List.of(PARTITION));
      running.command().await(() -> metric(running, "dedalus_joint_silent") == 1, "a silence");
      double steps = metric(running, "dedalus_steps_total");
      double outstanding = metric(running, "dedalus_gate_batches_outstanding");
      List<CompletableFuture<Long>> flood =
          IntStream.range(0, 500).mapToObj(i -> load.add(i % NumberingLoad.KEYS)).toList();
      running
          .command()
          .await(() -> metric(running, "dedalus_arrivals_waiting") >= flood.size(), "the arrivals");
      assertEquals(steps, metric(running, "dedalus_steps_total"));
      assertEquals(outstanding, metric(running, "dedalus_gate_batches_outstanding"));
      running.signal("CONT", List.of(PARTITION));
      assertEquals(flood.size(), flood.stream().map(CompletableFuture::join).distinct().count());
      NumberingLoad.requireStored(load.acknowledged(), temporary, NAME);
    }
  }
}
