package dev.dedalus.router.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RequestTimeoutTest {
  @Test
  void readsDurations() {
    assertEquals(OptionalLong.of(500), RequestTimeout.ofDuration("500ms"));
    assertEquals(OptionalLong.of(2_000), RequestTimeout.ofDuration("2s"));
    assertEquals(OptionalLong.of(60_000), RequestTimeout.ofDuration("1m"));
    for (String wrong : List.of("", "2", "0s", "-1s", "1h", "99999999999s")) {
      assertEquals(OptionalLong.empty(), RequestTimeout.ofDuration(wrong), wrong);
    }
  }

  @Test
  void readsPreferences() {
    assertEquals(OptionalLong.of(2_000), RequestTimeout.ofPreference("wait=2"));
    assertEquals(OptionalLong.of(3_000), RequestTimeout.ofPreference("respond-async, wait=3"));
    assertEquals(OptionalLong.empty(), RequestTimeout.ofPreference("handling=lenient"));
  }

  @Test
  void thePatternMatchesTheDurationsThatTheRouterAccepts() {
    for (long max : new long[] {300_000, 1_207}) {
      Pattern pattern = Pattern.compile(RequestTimeout.pattern(max));
      for (String number :
          "x,,-1,1.5,0,1,2,5,6,99,299,300,301,1199,1206,1207,1208,299999,300000,300001"
              .split(",", -1)) {
        for (String unit : List.of("ms", "s", "m", "h", "")) {
          String text = number + unit;
          assertEquals(
              RequestTimeout.ofDuration(text).orElse(Long.MAX_VALUE) <= max,
              pattern.matcher(text).find(),
              text);
        }
      }
    }
  }
}
