package dev.dedalus.cli.calibrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.Measurement;
import dev.dedalus.cost.Meter;
import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.ProfileFit;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.cost.Traffic;
import dev.dedalus.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MicrobenchmarkTest {
  /** A price that no probe has to pay, or only together with another, could not be found. */
  @Test
  void probesTellAllPricesApart() {
    List<ProfileFit.Sample> samples = new ArrayList<>();
    MachineProfile real = MachineProfile.SHIPPED;
    for (Microbenchmark benchmark : Microbenchmark.all()) {
      Plan plan = benchmark.plan();
      Measurement measured = Meter.measure(plan.placement(), Traffic.of(plan.workload()));
      samples.add(sample(benchmark, measured.router(), true, real.ofRouters()));
      measured.instances().values().stream()
          .flatMap(List::stream)
          .forEach(work -> samples.add(sample(benchmark, work, false, real)));
    }

    assertEquals(
        ProfileJson.write(real), ProfileJson.write(ProfileFit.of(samples, real.outstanding())));
  }

  /** Fewer requests under way are more batches for each. */
  private static ProfileFit.Sample sample(
      Microbenchmark benchmark, NodeWork work, boolean isRouter, MachineProfile prices) {
    NodeWork done = work.in(work.batches() * prices.outstanding() / benchmark.outstanding());
    return new ProfileFit.Sample(
        done, isRouter, prices.outstanding(), CostTerm.micros(done, prices));
  }
}
