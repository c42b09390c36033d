package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cost.CostFactors.Measured;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CostFactorsTest {
  @Test
  void aFactorChangesByAQuarterOrNotAtAll() {
    CostFactors two = CostFactors.from(Map.of("server", 2.0));

    assertEquals(two, two.corrected(List.of(loaded("server", 12.4, 10))));
    assertEquals(two, two.corrected(List.of(loaded("server", 8.1, 10))));
    assertEquals(2.5, two.corrected(List.of(loaded("server", 12.6, 10))).of("server"));
    assertEquals(1.6, two.corrected(List.of(loaded("server", 7.9, 10))).of("server"));
  }

  @Test
  void aPartWithLittleLoadRisesNoMoreThanALoadedNode() {
    Measured light = new Measured("acceptor", 50, 1, false);

    assertEquals(1, correct(light).of("acceptor"));
    assertEquals(1, correct(light, loaded("router", 40, 2)).of("acceptor"));
    assertEquals(3, correct(light, loaded("replica", 60, 20)).of("acceptor"));
    assertEquals(0.5, correct(new Measured("acceptor", 1, 2, false)).of("acceptor"));
  }

  @Test
  void theBusiestPartOfAComponentDecides() {
    assertEquals(2, correct(loaded("leader", 8, 1), loaded("leader", 10, 5)).of("leader"));
  }

  @Test
  void factorsStayWithinTheRangeOfAManifest() {
    assertEquals(CostFactors.MAX, correct(loaded("a", 1e9, 1)).of("a"));
    assertEquals(CostFactors.MIN, correct(loaded("a", 1, 1e9)).of("a"));
    assertEquals(CostFactors.NONE, correct(loaded("a", 1, 0), loaded("b", 0, 1)));
  }

  private static CostFactors correct(Measured... measured) {
    return CostFactors.NONE.corrected(List.of(measured));
  }

  private static Measured loaded(String name, double micros, double predicted) {
    return new Measured(name, micros, predicted, true);
  }
}
