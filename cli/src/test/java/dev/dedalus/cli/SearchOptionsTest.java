package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code dedalus test} with {@code --explore}, {@code --exhaustive} and {@code --replay}. */
class SearchOptionsTest {
  private static final String MIRROR = Golden.FOLDER.resolve("test/mirror.ded").toString();

  private static Outcome test(String options, String... names) {
    List<String> words = new ArrayList<>(List.of("test"));
    words.addAll(List.of(options.split(" ")));
    words.add(MIRROR);
    words.addAll(List.of(names));
    return Outcome.of(words.toArray(String[]::new));
  }

  @Test
  void printsCounterexamplesAndCoverage() throws IOException {
    Outcome text = test("--explore --runs 64 --threads 2");
    Golden.check("test/mirror.txt", text.out());
    assertEquals(1, text.status());
    Golden.check("test/mirror.json", test("--exhaustive --output json").out());
  }

  @Test
  void thePrintedCommandRepeatsTheFailure(@TempDir Path directory) throws IOException {
    String found = test("--exhaustive", "copies").out();
    String option = found.replaceAll("(?s).*(--replay \\S+) .*", "$1");
    Path page = directory.resolve("run.html");
    Outcome again = test(option + " --trace " + page, "copies");
    assertEquals(1, again.status());
    assertEquals(found.lines().skip(1).toList(), again.out().lines().skip(1).toList());
    assertTrue(Files.readString(page).contains(option));
    assertTrue(test(option).errors().contains("name that test"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --explore --exhaustive | use only one of
          --budget 5s | --budget needs --explore or --exhaustive
          --exhaustive --runs 5 | --runs needs --explore
          --explore --max-faults 1 | --max-faults needs --exhaustive
          --explore --seeds 5 | --seeds is for plain runs
          --exhaustive --seed 5 | omit --seed
          --explore --threads 0 | --threads must be from 1 to 64
          --explore --lose-disks | --lose-disks needs a component
          --replay r1AAAA | the schedule is incomplete or corrupt
          """)
  void refusesOptionsThatDoNotFit(String options, String message) {
    Outcome outcome = test(options);
    assertTrue(outcome.errors().contains(message), outcome.errors());
    assertEquals("", outcome.out());
  }
}
