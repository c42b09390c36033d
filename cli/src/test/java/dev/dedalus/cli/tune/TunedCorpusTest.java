package dev.dedalus.cli.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.advice.Advice;
import dev.dedalus.advice.AdviceText;
import dev.dedalus.advice.Adviser;
import dev.dedalus.advice.TimeLimit;
import dev.dedalus.advice.Tuning;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.PlanningOutcome;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.syntax.SourceText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Prints the predicted speed-up of each protocol in {@code optimizer/corpus}, as written and after
 * its best edit. The edits go to {@code target/tuned}. {@code -Dcorpus=REGEX} selects protocols by
 * name.
 */
@Tag("slow-tune")
class TunedCorpusTest {
  private static final Path CORPUS = Path.of("../optimizer/corpus");
  private static final String ALL = ".*";

  /** The least speed-ups without an edit. */
  private static final Map<String, Double> AS_WRITTEN =
      Map.of(
          "bracha",
          6.0,
          "caspaxos",
          2.5,
          "threepc",
          2.2,
          "ramp",
          3.0,
          "craq",
          3.0,
          "hermes",
          4.0,
          "hotstuff",
          1.15,
          "pubsub",
          2.5,
          "mencius",
          1.5);

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void speedUps() throws IOException {
    String selected = System.getProperty("corpus", ALL);
    List<String> names;
    try (Stream<Path> files = Files.list(CORPUS)) {
      names =
          files
              .map(file -> String.valueOf(file.getFileName()))
              .filter(name -> name.endsWith(".yaml"))
              .map(name -> name.replace(".yaml", ""))
              .filter(name -> name.matches(selected))
              .sorted()
              .toList();
    }
    System.err.println(
        "| Protocol | As written | Tuned | Best edit | Needs review |\n| --- | --- | --- | --- | --- |");
    int tripled = 0;
    List<String> slower = new ArrayList<>();
    for (String name : names) {
      Tuning tuning = tune(name);
      Optional<Advice> best =
          tuning.advice().stream().max(Comparator.comparingDouble(one -> one.speed().gain()));
      double speedUp = best.map(Advice::speed).orElse(tuning.speed()).speedUp();
      System.err.printf(
          Locale.ROOT,
          "| %s | %.2f | %.2f | %s | %s |%n",
          name,
          tuning.speed().speedUp(),
          speedUp,
          best.map(Advice::change).orElse("none"),
          best.map(one -> one.needsReview() ? "yes" : "no").orElse(""));
      if (tuning.speed().speedUp() < AS_WRITTEN.getOrDefault(name, 1.0)
          || (name.equals("sinfonia") && speedUp < 4)) {
        slower.add(name);
      }
      tripled += best.isPresent() && speedUp >= 3 ? 1 : 0;
    }
    assertEquals(List.of(), slower);
    assertTrue(
        !selected.equals(ALL) || tripled >= 5, "edits triple only " + tripled + " protocols");
  }

  private static Tuning tune(String name) throws IOException {
    Path manifest = CORPUS.resolve(name + ".yaml");
    ReadResult reading =
        ManifestInputs.read(new SourceText(manifest.toString(), Files.readString(manifest)));
    Inputs inputs = reading.inputs().orElseThrow();
    Path folder = Files.createDirectories(Path.of("target/tuned"));
    try (PrintStream log =
        new PrintStream(folder.resolve(name + ".txt").toFile(), StandardCharsets.UTF_8)) {
      long start = System.nanoTime();
      Consumer<String> progress =
          line -> log.printf(Locale.ROOT, "%5.1f s  %s%n", (System.nanoTime() - start) / 1e9, line);
      Plan plan =
          PlanningOutcome.searchWithoutSpare(reading, inputs, CancellationToken.NONE)
              .plan()
              .orElseThrow();
      Tuning tuning =
          Adviser.tune(
              plan,
              EditableTexts.of(reading, Set.of()).orElseThrow(),
              inputs.profile(),
              TimeLimit.NONE,
              progress);
      progress.accept("done");
      tuning.rejected().forEach(log::println);
      tuning.ideas().forEach(log::println);
      log.print(AdviceText.of(tuning));
      tuning.advice().forEach(one -> one.texts().forEach(text -> log.print(text.unified())));
      return tuning;
    }
  }
}
