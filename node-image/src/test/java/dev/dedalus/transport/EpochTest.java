package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EpochTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void startingProcessAnnouncesItsLevelInEveryIncarnation() {
    Epoch epoch = Epoch.starting(5, random);
    assertEquals(0xded41e7e3L, epoch.random() >>> 28);
    assertTrue(epoch.isSupported());
    assertTrue(epoch.after(new Epoch(9, 1)).isSupported());
    assertNotEquals(epoch, Epoch.starting(5, random));
  }

  @Test
  void onlyLevel3AndLaterLevelsAreSupported() {
    assertTrue(new Epoch(5, 0xded41e7e_40000000L).isSupported());
    assertFalse(new Epoch(5, 0xded41e7e_2fffffffL).isSupported());
    assertFalse(new Epoch(5, 0x30000000L).isSupported());
    assertFalse(Epoch.NONE.isSupported());
  }
}
