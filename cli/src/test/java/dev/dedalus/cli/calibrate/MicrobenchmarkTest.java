package dev.dedalus.cli.calibrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cost.CostTerm;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileFit;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.plan.Prediction;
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
      benchmark
          .work(benchmark.plan())
          .forEach((part, work) -> {
            boolean isRouter = part.equals(Prediction.ROUTER);
            double micros = CostTerm.micros(work, isRouter ? real.ofRouters() : real);
            samples.add(new ProfileFit.Sample(work, isRouter, micros));
          });
    }

    assertEquals(
        ProfileJson.write(real), ProfileJson.write(ProfileFit.of(samples, real.outstanding())));
  }
}
