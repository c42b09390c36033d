package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.health.MetricsText;
import dev.dedalus.admin.health.Readiness;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.running.DataDirectory;
import dev.dedalus.cli.running.RunningProtocol;
import dev.dedalus.cli.running.RunningProtocols;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The nodes of a replicated service that runs with {@code --data}. Their ports are looked up for
 * each use, because a migration changes them.
 */
record Servers(Running running, Path data) {
  /** The directory of the replicated programs that the optimizer's tests use. */
  static final String PROGRAMS = "optimizer/src/test/resources/dev/dedalus/replicated/";

  private static final int METRICS_MILLIS_MAX = 30_000;

  List<String> names() {
    return reach().healthPorts().keySet().stream()
        .filter(name -> !name.startsWith("router-"))
        .toList();
  }

  /** Waits until every server has caught up. */
  void awaitReady() {
    for (String name : names()) {
      running.command().await(() -> Readiness.ask(health(name)).ready(), name + " to be ready");
    }
  }

  /** Kills servers, which restart without their directories. */
  void wipe(List<String> names) throws Exception {
    running.signal("STOP", names);
    Path lost = Files.createTempDirectory(data.getParent(), "lost");
    for (String name : names) {
      Files.move(new DataDirectory(data).nodes().resolve(name), lost.resolve(name));
    }
    running.signal("KILL", names);
  }

  /** Returns the sum of a metric over all its labels and all servers. */
  long total(String metric) {
    return names().stream().mapToLong(name -> (long) metrics(name).sum(metric)).sum();
  }

  /** Returns the sum over all servers of a metric for one relation. */
  long total(String metric, String relation) {
    return names().stream()
        .mapToLong(
            name -> metrics(name).sums(metric, "relation").getOrDefault(relation, 0.0).longValue())
        .sum();
  }

  /** Fails unless {@code compare} finds that all servers agree, and returns its output. */
  String requireAgreement() {
    Outcome compared = InProcess.run(running.temporary(), "compare", protocol());
    assertEquals(0, compared.status(), compared::toString);
    return compared.out();
  }

  private RunningProtocol.Reach reach() {
    return new RunningProtocols(running.temporary().resolve("dedalus"))
        .find(protocol())
        .orElseThrow()
        .reach();
  }

  private String protocol() {
    return running.description().path("protocol").asText();
  }

  private MetricsText metrics(String name) {
    AtomicReference<MetricsText> page = new AtomicReference<>(MetricsText.NONE);
    running
        .command()
        .await(
            () ->
                !page.updateAndGet(_ -> MetricsText.ask(health(name), METRICS_MILLIS_MAX))
                    .isEmpty(),
            "the metrics of " + name);
    return Objects.requireNonNull(page.get());
  }

  InetSocketAddress health(String name) {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), Objects.requireNonNull(reach().healthPorts().get(name)));
  }
}
