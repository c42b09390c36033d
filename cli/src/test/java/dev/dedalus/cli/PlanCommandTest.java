package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.rewrite.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Order(1)
class PlanCommandTest {
  private static final Path FOLDER = Golden.FOLDER.resolve("plan");
  private static final String SMALL = "../crds/samples/voting-small.yaml";
  private static final String RELAY = "../crds/samples/voting-relay.yaml";
  private static final String STEPS = "../crds/samples/steps/voting-relay-steps.json";

  @Test
  void printsTheProgramAsWritten() throws IOException {
    Golden.check("plan/base.txt", done("plan", "--base", "--output", "text", SMALL));
    String json = done("plan", "--base", SMALL);
    assertTrue(json.startsWith("{"), json);
    assertTrue(json.contains("\"hash\""), json);
    assertTrue(done("plan", "--base", "--emit", "ded", SMALL).contains("component leader"));
  }

  @Test
  void theUnoptimizedProgramNeedsNoCostEstimate() throws IOException {
    String file = FOLDER.resolve("made-up-load.ded").toString();
    Golden.check("plan/unestimated.txt", done("plan", "--base", "--output", "text", file));
    Outcome planned = Outcome.of("plan", "--output", "text", file);
    assertEquals(0, planned.status());
    Golden.check("plan/unestimated.txt", planned.out());
    Golden.check("plan/made-up-load.txt", planned.errors());
    for (String command : List.of("explain --base", "explain", "tune", "bench --compare")) {
      Outcome refused = Outcome.of((command + " " + file).split(" ", -1));
      assertEquals(1, refused.status());
      assertTrue(refused.errors().contains("fails in the cost simulation"), refused.errors());
    }
  }

  @Test
  void warnsOfTheInternalErrorsOfAPlan(@TempDir Path directory) throws Exception {
    Refusal error =
        new Refusal(
            "search", "", List.of(), Refusal.INTERNAL_ERROR, "", 0, "internal error: x", false);
    Plan plan = PlanJson.read(done("plan", "--base", SMALL)).withRefusals(List.of(error));
    Path file = Files.writeString(directory.resolve("plan.json"), PlanJson.write(plan));
    Outcome explained = Outcome.of("explain", file.toString());
    assertEquals(0, explained.status());
    assertEquals("warning: " + plan.internalErrors().getFirst() + "\n", explained.errors());
    assertTrue(explained.out().contains("The planner has dropped"), explained.out());
  }

  @Test
  void followsSteps() throws IOException {
    Golden.check("plan/relay.txt", done("plan", "--steps", STEPS, "--output", "text", RELAY));
  }

  @Test
  void plansForTheGoals() throws IOException {
    Golden.check("plan/small.txt", done("plan", "--output", "text", SMALL));
    String plan = done("plan", SMALL);
    assertEquals(plan, done("plan", SMALL), "a plan is the same every time");
    Golden.check("plan/small-summary.txt", done("explain", SMALL));
    assertEquals(plan, done("explain", "--output", "json", SMALL));
  }

  @Test
  void showsShardsAndWhatTheyRestOn() throws IOException {
    String file = FOLDER.resolve("sharded.yaml").toString();
    Golden.check("plan/sharded.txt", done("plan", "--output", "text", file));
    Golden.check("plan/sharded-summary.txt", done("explain", file));
    for (String format : List.of("html", "svg")) {
      String drawn = done("explain", "--output", format, file);
      for (String words : List.of(" shards", "which the planner cannot prove", "never falls")) {
        assertTrue(drawn.contains(words), format + " lacks " + words);
      }
    }
  }

  /** The documentation shows this picture. */
  @Test
  void drawsPlans() throws IOException {
    Golden.check(
        Path.of("../docs/internals/voting-small.svg"), done("explain", "--output", "svg", SMALL));
    String page = done("explain", "--output", "html", SMALL);
    assertTrue(page.startsWith("<!doctype html>\n"), page);
  }

  @Test
  void drawsThePictureOfTheReadme() throws IOException {
    Golden.check(
        Path.of("../docs/internals/tickets.svg"),
        done("explain", "--output", "svg", "../crds/samples/tickets.yaml"));
  }

  @Test
  void explainsTheBestPlanWhereGoalsAreOutOfReach() {
    String file = FOLDER + "/impossible-goal.yaml";
    Outcome text = Outcome.of("explain", "--details", file);
    assertEquals(1, text.status());
    assertTrue(text.errors().contains("DED-0701"), text.errors());
    assertTrue(text.out().contains("CPU time per request on one node"), text.out());
    Outcome json = Outcome.of("explain", "--output", "json", file);
    assertEquals(1, json.status());
    assertTrue(json.out().contains("\"diagnostics\""), json.out());
  }

  @Test
  void saysWhatWillBeSlow() {
    String why = "far depends on itself within a tick, through a register or `new`\n";
    String explanation = done("explain", FOLDER.resolve("interpreted.ded").toString());
    assertTrue(explanation.endsWith("are interpreted, which is slow:\n  " + why), explanation);
    assertFalse(done("explain", SMALL).contains("interpreted"));
  }

  @Test
  void namesTheRequestsThatScanATable() {
    String explanation = done("explain", "--base", FOLDER.resolve("scans.ded").toString());
    assertTrue(explanation.contains("line 11   `put`: each change of `score`"), explanation);
  }

  @Test
  void saysWhyGoalsCannotBeMet() throws IOException {
    wrong("impossible-goal", "plan", FOLDER.resolve("impossible-goal.yaml").toString());
  }

  @Test
  void saysWhyStepsCannotBeFollowed() throws IOException {
    wrong("not-steps", "plan", "--steps", FOLDER.resolve("not-steps-in.json").toString(), SMALL);
    wrong("refused", "plan", "--steps", FOLDER.resolve("refused-in.json").toString(), SMALL);
    Outcome missing = Outcome.of("plan", "--steps", "nowhere.json", SMALL);
    assertEquals("dedalus: there is no file nowhere.json\n", missing.errors());
    assertEquals(2, missing.status());
  }

  @Test
  void plansForAnotherMachine() {
    String dear = FOLDER.resolve("dear-routers-in.json").toString();
    String planned = done("plan", "--output", "text", "--profile", dear, SMALL);
    assertTrue(planned.contains("limited by router"), planned);
    assertTrue(planned.contains("4 routers"), planned);
    Outcome wrong = Outcome.of("plan", "--profile", SMALL, SMALL);
    assertEquals(
        "dedalus: " + SMALL + " is not a machine profile: it is not valid JSON\n", wrong.errors());
    assertEquals(1, wrong.status());
  }

  @Test
  void theOptionTakesPrecedenceOverTheProfileOfAManifest(@TempDir Path directory)
      throws IOException {
    Path dear = FOLDER.resolve("dear-routers-in.json");
    String manifest = Files.readString(Path.of(SMALL)) + "  plan: {profile: %s}\n";
    Path file = directory.resolve("voting.yaml");
    Files.writeString(file, manifest.formatted(Files.readString(dear).replace('\n', ' ')));
    assertEquals(done("plan", "--profile", dear.toString(), SMALL), done("plan", file.toString()));

    Path shipped = directory.resolve("shipped.json");
    Files.writeString(shipped, ProfileJson.write(MachineProfile.SHIPPED));
    assertEquals(
        done("plan", "--profile", shipped.toString(), SMALL),
        done("plan", "--profile", shipped.toString(), file.toString()));
  }

  /** As text on standard error, as JSON on standard output. */
  private static void wrong(String name, String... arguments) throws IOException {
    String[] text = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    text[arguments.length] = "--output";
    text[arguments.length + 1] = "text";
    Outcome forPeople = Outcome.of(text);
    assertEquals(1, forPeople.status());
    assertEquals("", forPeople.out());
    Golden.check("plan/" + name + ".txt", forPeople.errors());
    Outcome forPrograms = Outcome.of(arguments);
    assertEquals(1, forPrograms.status());
    assertEquals(forPeople.errors(), forPrograms.errors());
    Golden.check("plan/" + name + ".json", forPrograms.out());
  }

  private static String done(String... arguments) {
    Outcome outcome = Outcome.of(arguments);
    assertEquals("", outcome.errors());
    assertEquals(0, outcome.status());
    return outcome.out();
  }
}
