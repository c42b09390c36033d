package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ProfileFitTest {
  @Test
  void findsThePricesOfWhatWasMeasured() {
    SplittableRandom random = new SplittableRandom(1);
    List<ProfileFit.Sample> samples = new ArrayList<>();
    for (int i = 0; i < 80; i++) {
      boolean isRouter = i % 4 == 0;
      MachineProfile there = machine(300);
      NodeWork work =
          NodeWork.of(random.nextInt(1, 9), random.nextInt(1, 9), random.nextInt(50, 3_000));
      if (!isRouter) {
        RowKindVector rows =
            new RowKindVector(
                random.nextInt(40), random.nextInt(20), random.nextInt(6), random.nextInt(3));
        work = work.gating(random.nextInt(2)).deriving(rows, random.nextInt(2), random.nextInt(3));
      }
      double batch = i % 3 == 0 ? 10 : 300;
      work = work.sharing(random.nextInt(2, 12) / batch, Math.min(1, work.logged()) / batch);
      double micros = CostTerm.micros(work, isRouter ? there.ofRouters() : there);
      samples.add(new ProfileFit.Sample(work, isRouter, micros));
    }

    MachineProfile found = ProfileFit.of(samples, 300);

    assertEquals(ProfileJson.write(machine(300)), ProfileJson.write(found));
  }

  private static MachineProfile machine(int outstanding) {
    RowKindVector rows = new RowKindVector(0.1, 0.2, 0.8, 1.5);
    return new MachineProfile(
        30,
        0.3,
        1.1,
        0.002,
        rows,
        0.9,
        0.7,
        900,
        0.6,
        MachineProfile.httpCallMicros(30),
        outstanding,
        1);
  }

  @Test
  void whatNobodyDidCostsNothing() {
    NodeWork work = NodeWork.of(1, 1, 0);
    MachineProfile found = ProfileFit.of(List.of(new ProfileFit.Sample(work, true, 2)), 300);
    assertEquals(new MachineProfile(0, 0, 0, 0, 0, 0, 1, 300, 1), found);
  }
}
