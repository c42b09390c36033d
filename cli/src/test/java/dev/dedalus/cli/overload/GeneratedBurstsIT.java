package dev.dedalus.cli.overload;

import dev.dedalus.history.RandomService;
import dev.dedalus.library.ProgramLibrary;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs a {@link Soak} of each service. docs/internals/verification.md lists the options. */
@Tag("slow-overload")
class GeneratedBurstsIT {
  private static final String RANDOM = "random-";
  private static final int RANDOM_SERVICES = 3;

  /** The time that is left for a service's last burst and restart. */
  private static final Duration ENDING = Duration.ofSeconds(15);

  private final long seed =
      Long.getLong("overload.seed", LocalDate.now(ZoneOffset.UTC).toEpochDay());

  @TestFactory
  Stream<DynamicTest> servicesSurviveTheirClients() {
    List<String> services = services();
    Deadline end = Deadline.after(Duration.ofSeconds(Long.getLong("overload.seconds", 1800)));
    return IntStream.range(0, services.size())
        .mapToObj(i ->
            DynamicTest.dynamicTest(
                services.get(i),
                () -> soak(services.get(i), end.remaining().dividedBy(services.size() - i))));
  }

  private List<String> services() {
    String chosen = System.getProperty("overload.services");
    if (chosen != null) {
      return List.of(chosen.split(",", -1));
    }
    return Stream.concat(
            ProgramLibrary.names().stream().filter(name -> !name.startsWith("benchmark")),
            IntStream.range(0, RANDOM_SERVICES)
                .mapToObj(i -> RANDOM + (seed * RANDOM_SERVICES + i)))
        .toList();
  }

  private void soak(String name, Duration duration) throws IOException {
    System.out.printf(
        "%s: repeat with -Doverload.services=%s -Doverload.seed=%d -Doverload.seconds=%d%n",
        name, name, seed, duration.toSeconds());
    Manifest manifest =
        name.startsWith(RANDOM)
            ? Manifest.inline(
                name,
                Witness.addTo(RandomService.text(Long.parseLong(name.substring(RANDOM.length())))))
            : Manifest.library(name);
    SplittableRandom random = new SplittableRandom(31 * seed + name.hashCode());
    Deadline end = Deadline.after(duration.minus(ENDING));
    int deployments = 0;
    do {
      boolean first = deployments++ == 0;
      int shards = manifest.isShardable() && random.nextInt(4) == 0 ? 4 : 1;
      System.out.printf("%s: new deployment, shards: %d%n", name, shards);
      Deployment.test(
          manifest.withShards(shards),
          service -> new Soak(service, name, end).run(first, random.split()));
    } while (end.remaining().compareTo(ENDING) > 0);
  }
}
