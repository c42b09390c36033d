package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.ObstacleSearch;
import dev.dedalus.planner.search.PlanningStoppedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tier-2")
class TuneCommandTest {
  /** No reply has the number, so a counter for each key makes no difference. */
  private static final String PROGRAM =
      """
      program versions;
      request put(id: int, key: string) -> done;
      reply done(id: int);
      component store {
        table last(n: int) init (0) keep max(n);  // one for all keys
        table data(key: string, n: int) key (key) keep max(n);
        last(n + 1) :+ put(_, _, _), last(n).
        data(k, n)  :- put(_, _, k), last(n).
        done@c(id)  :~ put(c, id, k), data(k, _).
      }
      """;

  private static final String MANIFEST =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: versions}
      spec:
        workload: {transport: Binary}
        goals: {maxPods: 12}
        program:
          inline: |
      """;

  @TempDir private Path folder = Path.of("");

  @Test
  void writesTheEditWithoutADifferenceAndThenFindsNothing() throws IOException {
    Path file = manifest(PROGRAM);
    Outcome written = tune("--write", file.toString());
    assertEquals(0, written.status(), written.out() + written.errors());
    assertTrue(written.out().contains("the rows of `store.last` would be lost"), written.out());
    assertTrue(
        Files.readString(file)
            .contains(
                "        table last(n: int, key: string) keep max(n);  // one for all keys\n"));
    JsonNode again = new ObjectMapper().readTree(tune("--output", "json", file.toString()).out());
    assertEquals(0, again.path("edits").size());
    assertTrue(again.path("unedited").path("speedUp").asDouble() > 2, again.toString());
    assertFalse(again.path("limits").isEmpty());
  }

  @Test
  void theSearchForTheLimitEndsWithTheTime() throws IOException, PlanFormatException {
    Plan plan = PlanJson.read(Outcome.of("plan", manifest(PROGRAM).toString()).out());
    List<String> found = TuneCommand.limits(plan, MachineProfile.SHIPPED, CancellationToken.NONE);
    assertTrue(found.getLast().contains("the one row of `last`"), found::toString);
    assertEquals(
        List.of("The time ran out during the search for the limit. Raise --timeout."),
        TuneCommand.limits(plan, MachineProfile.SHIPPED, () -> true));
    assertThrows(
        PlanningStoppedException.class,
        () -> ObstacleSearch.of(plan, MachineProfile.SHIPPED, () -> true));
  }

  @Test
  void anEditWithADifferenceNeedsItsNumber() throws IOException {
    Path file =
        manifest(
            PROGRAM
                .replace("done(id: int)", "done(id: int, n: int)")
                .replace("done@c(id)", "done@c(id, n)")
                .replace("data(k, _)", "data(k, n)"));
    String before = Files.readString(file);
    assertFails(1, "as in --write=1", tune(file.toString(), "--write"));
    assertFails(1, "there is no edit 9", tune("--write=9", file.toString()));
    String diff = tune("--diff=1", file.toString()).out();
    assertEquals(before, Files.readString(file));
    JsonNode report =
        new ObjectMapper().readTree(tune("--write=1", "--output=json", file.toString()).out());
    assertEquals(1, report.path("written").asInt());
    assertEquals(diff, report.at("/edits/0/diff").asText());
    assertEquals(diff, new TextDiff(file.toString(), before, Files.readString(file)).unified());
  }

  @Test
  void refusesWhatItCannotEdit() throws IOException {
    assertFails(1, "a program of the library", tune("../crds/samples/voting-small.yaml"));
    assertFails(2, "expected the number of an edit", tune("--write=0", "any.yaml"));
    assertFails(2, "cannot be combined", tune("--write", "--diff=1", "any.yaml"));
    Path plan =
        Files.writeString(
            folder.resolve("plan.json"),
            Outcome.of("plan", "--output=json", manifest(PROGRAM).toString()).out());
    assertFails(2, "is a plan", tune(plan.toString()));
  }

  private Path manifest(String program) throws IOException {
    return Files.writeString(folder.resolve("versions.yaml"), MANIFEST + program.indent(6));
  }

  private static Outcome tune(String... arguments) {
    return Outcome.of(
        Stream.concat(Stream.of("tune", "--timeout=1h"), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private static void assertFails(int status, String message, Outcome outcome) {
    assertEquals(status, outcome.status(), outcome.errors());
    assertTrue(outcome.errors().contains(message), outcome.errors());
  }
}
