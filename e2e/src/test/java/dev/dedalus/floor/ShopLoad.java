package dev.dedalus.floor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A closed loop of requests to the shop.
 *
 * @param keys the number of shops, and of items in each
 * @param ratioMin the target for our requests per second over those of PostgreSQL
 */
record ShopLoad(String name, boolean writes, int keys, int clients, double ratioMin) {
  static final Path FILES = SideBySide.ROOT.resolve("e2e/src/test/resources/shop");

  static final List<ShopLoad> ALL =
      List.of(
          new ShopLoad("Writes, 64 clients", true, 100, 64, 2),
          new ShopLoad("Writes to one row", true, 1, 64, 20),
          new ShopLoad("One client", true, 100, 1, 0.7),
          new ShopLoad("Reads", false, 100, 64, 1));

  /** Runs wrk against a router, and returns the requests per second. Every request must succeed. */
  double overHttp(URI router, int seconds) throws IOException, InterruptedException {
    String request = writes ? "sell" : "look";
    String arguments = router.resolve("/v1/requests/" + request) + " -- " + request + " " + keys;
    return numberAfter(
        "Requests/sec:", wrk(FILES, clients, Duration.ofSeconds(seconds), arguments));
  }

  /** Runs wrk with the {@code load.lua} of a directory, and returns its report. */
  static String wrk(Path directory, int clients, Duration time, String arguments)
      throws IOException, InterruptedException {
    String command =
        "wrk -t1 -c%d -d%d --timeout 15 -s load.lua %s"
            .formatted(clients, time.toSeconds(), arguments);
    String report = SideBySide.output(Processes.launch(List.of(command.split(" ", -1)), directory));
    assertFalse(report.contains("Non-2xx") || report.contains("Socket errors"), report);
    return report;
  }

  static double numberAfter(String label, String report) {
    Matcher number = Pattern.compile(Pattern.quote(label) + " *([0-9.]+)").matcher(report);
    assertTrue(number.find(), report);
    return Double.parseDouble(number.group(1));
  }
}
