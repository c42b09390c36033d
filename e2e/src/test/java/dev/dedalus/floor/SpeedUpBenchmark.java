package dev.dedalus.floor;

import static dev.dedalus.floor.SideBySide.ROOT;
import static dev.dedalus.floor.SideBySide.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.dedalus.load.Targets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the README's speed-ups with a commit and with this checkout, in turns. Both plan the
 * commit's version of each sample. A run's speed-up is the median of three rounds, which share
 * their processes. New processes vary more, so an apparent slowdown is judged by the medians of
 * three runs. Needs root on Linux.
 *
 * <p>{@code -Dagainst=COMMIT} replaces the previous release, and {@code -Dsamples=REGEX} selects
 * samples by name.
 */
class SpeedUpBenchmark {
  private static final String PREVIOUS_RELEASE = "a7cf218";
  private static final double RATIO_MIN = 0.95;
  private static final int DECIDING_RUNS = 3;
  private static final String THREADS = "--threads --warmup 5 --seconds 8 --machine ";
  private static final String PROCESSES = "--warmup 30 --seconds 12 --machine ";

  /** A sample, its budget of pods, and the options of {@code bench --compare}. */
  record Headline(String sample, int maxPods, String options) {}

  static Stream<Headline> headlines() {
    return Stream.of(
            new Headline("voting", 26, THREADS + 0.04),
            new Headline("benchmark-twopc", 46, THREADS + 0.026),
            new Headline("benchmark-paxos", 20, THREADS + 0.05),
            new Headline("benchmark-pbft", 24, THREADS + 0.04),
            new Headline("kv-sharded", 24, PROCESSES + 0.033),
            new Headline("raft", 16, PROCESSES + 0.05))
        .filter(headline -> headline.sample().matches(System.getProperty("samples", ".*")));
  }

  @ParameterizedTest
  @MethodSource("headlines")
  void noSpeedUpFallsByATwentieth(Headline headline, @TempDir Path directory) throws Exception {
    Path other = CommitBenchmark.checkOut(System.getProperty("against", PREVIOUS_RELEASE));
    String file = headline.sample() + ".yaml";
    String text = Files.readString(other.resolve("crds/samples").resolve(file));
    Path manifest =
        Files.writeString(
            directory.resolve(file),
            text.replaceAll("maxPods: [0-9]+", "maxPods: " + headline.maxPods()));

    List<Double> earlier = new ArrayList<>();
    List<Double> own = new ArrayList<>();
    do {
      earlier.add(speedUp(other, manifest, headline));
      own.add(speedUp(ROOT, manifest, headline));
    } while (own.getFirst() < RATIO_MIN * earlier.getFirst() && own.size() < DECIDING_RUNS);

    String result =
        String.format(
            Locale.ROOT,
            "%s gains %.2f times, and %.2f times with the commit",
            headline.sample(),
            median(own),
            median(earlier));
    System.err.println(result);
    Targets.check(median(own) >= RATIO_MIN * median(earlier), result);
  }

  private static double speedUp(Path checkout, Path manifest, Headline headline) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("./dedalus", "bench", "--compare", "--rounds=3", "--output=json"));
    command.addAll(List.of(headline.options().split(" ", -1)));
    command.add(manifest.toString());
    JsonNode report = new JsonMapper().readTree(output(Processes.launch(command, checkout)));
    double speedUp = report.required("throughputRatio").asDouble();
    System.err.printf(
        Locale.ROOT,
        "%s with %s: %.2f times, %d rejected%n%s%s%s",
        headline.sample(),
        checkout.equals(ROOT) ? "this checkout" : "the commit",
        speedUp,
        report.at("/plan/requests/rejected").asLong(),
        Figures.head(),
        Figures.of(report.required("base")).row("unoptimized"),
        Figures.of(report.required("plan")).row("plan"));
    return speedUp;
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}
