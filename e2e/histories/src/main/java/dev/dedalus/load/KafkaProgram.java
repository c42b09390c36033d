package dev.dedalus.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The optimizer's test program {@code kafka}, with a controller that evicts no broker until a test
 * asks for that. The original evicts a broker that starts 2 s after the controller. It evicts only
 * once, so a slow start would leave no failover to test. The brokers' rules are unchanged.
 *
 * <p>The controller's table {@code missed} has every member of the ISR that a sweep has found
 * silent, with the time of that sweep. It shows when the original would have evicted a broker.
 */
public final class KafkaProgram {
  /** The controller's table {@code state} without the first leader: epoch, leader and ISR. */
  public static final String STATE_AFTER_FAILOVER = "{\"s\":[1,1,[1,2]]}";

  private static final String FILE = "optimizer/src/test/resources/dev/dedalus/failures/kafka.ded";

  private static final String CONTROLLER =
      """
      request enable_evictions(id: int) to any controller -> enabled;
      reply enabled(id: int);

      component controller {
        table evicts();
        table missed(wall: int, b: int);
        evicts()      :- enable_evictions(_, _).
        enabled@c(id) :~ enable_evictions(c, id).
        missed(t, b)  :- sweep(), state((_, _, isr)), b in isr, !heard(b), self::clock(t, _).
      """;

  private KafkaProgram() {}

  /** Returns the text, given the repository's root. */
  public static String text(Path root) throws IOException {
    String original = Files.readString(root.resolve(FILE));
    String guarded = replace(original, ":- sweep(), ", ":- sweep(), evicts(), ");
    return replace(guarded, "component controller {\n", CONTROLLER);
  }

  /** Lets the controller evict a silent broker from its next sweep on. */
  public static void enableEvictions(RetryingClient http) throws Exception {
    http.ask("enable_evictions", Map.of());
  }

  private static String replace(String text, String part, String replacement) {
    assertTrue(text.contains(part), () -> FILE + " no longer contains " + part);
    return text.replace(part, replacement);
  }
}
