package dev.dedalus.cost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ProfileJsonTest {
  private final String stored;

  ProfileJsonTest() throws IOException {
    stored = file("profile-format-1.json");
  }

  private static String file(String name) throws IOException {
    try (var in = ProfileJsonTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** What was written once is read for ever: the file does not change with the shipped prices. */
  @Test
  void readsWhatWasStored() {
    MachineProfile profile = new MachineProfile(20, 0.28, 0.0005, 0.16, 0.5, 1200, 0.47, 300, 1);
    assertEquals(profile, ProfileJson.read(stored));
  }

  @Test
  void readsAndWritesThePricesThatMayBeLeftOut() throws IOException {
    RowKindVector rows = new RowKindVector(0.16, 0.1, 0.9, 1.4);
    MachineProfile profile =
        new MachineProfile(
            20,
            0.28,
            1.2,
            0.0005,
            rows,
            0.7,
            0.5,
            1200,
            0.47,
            MachineProfile.httpCallMicros(20),
            300,
            1);
    String whole = file("profile-format-1-whole.json");

    assertEquals(profile, ProfileJson.read(whole));
    String withCalls = whole.replace("0.47\n", "0.47,\n    \"httpCall\" : 33.0\n");
    assertEquals(33, ProfileJson.read(withCalls).httpCallMicros());
    assertEquals(withCalls, ProfileJson.write(ProfileJson.read(withCalls)));
    assertRefused(
        "\"tick\" must be a number from 0 to 1000000000",
        whole.replace("\"tick\" : 0.7", "\"tick\" : -1"));
  }

  @Test
  void readsAndWritesTheCostsOfAProgram() throws IOException {
    String text = file("profile-format-1-program.json");
    MachineProfile profile = ProfileJson.read(text);
    assertEquals(1.3, profile.fixedFactor("server"));
    assertEquals(2.1, profile.marginalFactor("server"));
    assertEquals(text, ProfileJson.write(profile));
    assertRefused(
        "\"fixed\" must be a number from 0 to 10000", text.replace("\"fixed\" : 0.8,", ""));
    assertRefused(
        "\"program\" must be a name, and \"components\" an object with its costs",
        text.replace("\"program\" : \"store\",", ""));
  }

  @Test
  void saysWhatIsWrong() {
    assertRefused("it is not valid JSON", "{");
    assertRefused("expected a machine profile of format 1", "{\"format\": 2, \"micros\": {}}");
    assertRefused(
        "\"skew\" must be a number from 1 to 4096",
        stored.replace("\"skew\" : 1.0", "\"skew\" : 0.5"));
    assertRefused(
        "\"batch\" must be a number from 0 to 1000000000",
        stored.replace("\"batch\" : 20.0", "\"batch\" : \"x\""));
  }

  private static void assertRefused(String why, String text) {
    assertEquals(
        why,
        assertThrows(IllegalArgumentException.class, () -> ProfileJson.read(text)).getMessage());
  }
}
