package dev.dedalus.cli.calibrate;

import dev.dedalus.cli.bench.Bench;
import dev.dedalus.cli.bench.BenchOptions;
import dev.dedalus.cli.bench.BenchReport;
import dev.dedalus.cli.bench.InProcessCluster;
import dev.dedalus.cli.bench.ReplyCheck;
import dev.dedalus.cli.bench.RequestMix;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileFit;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs tiny protocols on this machine, and finds what the things cost that they do. */
public final class Calibration {
  private final Duration warmup;
  private final Duration measured;
  private final List<ProfileFit.Sample> samples = new ArrayList<>();

  private Calibration(Duration warmup, Duration measured) {
    this.warmup = warmup;
    this.measured = measured;
  }

  /**
   * Takes ten times as long as both times together, and some seconds.
   *
   * @param data an empty folder for logs
   * @param warmup of each protocol
   * @param measured of each protocol
   * @param progress hears what is measured
   * @throws IOException if a node does not start
   */
  public static MachineProfile run(
      Path data, Duration warmup, Duration measured, Consumer<String> progress) throws IOException {
    Calibration calibration = new Calibration(warmup, measured);
    List<Microbenchmark> probes = Microbenchmark.all();
    for (int i = 0; i < probes.size() && !Thread.currentThread().isInterrupted(); i++) {
      progress.accept("measuring " + probes.get(i).name());
      calibration.measure(probes.get(i), data.resolve(Integer.toString(i)));
    }
    return ProfileFit.of(calibration.samples, MachineProfile.SHIPPED.outstanding());
  }

  private void measure(Microbenchmark benchmark, Path folder) throws IOException {
    Plan plan = benchmark.plan();
    try (InProcessCluster protocol = InProcessCluster.start(plan, folder)) {
      BenchOptions options =
          BenchOptions.of(benchmark.name(), "base", benchmark.outstanding())
              .lasting(warmup, measured)
              .checking(ReplyCheck.SAME_FIELDS);
      RequestMix mix = RequestMix.of(plan.placement().program(), plan.workload(), 1);
      BenchReport report = Bench.run(protocol.target(), options, mix, (phase, replied) -> {});
      benchmark
          .work(plan)
          .forEach((part, work) ->
              report.busiestMicros(part).stream()
                  .filter(micros -> micros > 0)
                  .forEach(micros ->
                      samples.add(
                          new ProfileFit.Sample(work, part.equals(Prediction.ROUTER), micros))));
    }
  }
}
