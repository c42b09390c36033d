package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Golden;
import dev.dedalus.cli.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command that the documentation and the help pages show: a line that starts with {@code
 * ./dedalus} or {@code dedalus}, after any indentation or prompt, up to a comment or a redirection.
 * Long runs are shortened.
 */
@Timeout(900)
class DocumentationIT {
  private static final Pattern COMMAND =
      Pattern.compile(" *(?:\\$ )?(?:\\./)?dedalus ([a-z]+ .*?)(?: +[#>].*)?");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path data = Path.of("");

  @Test
  void commandsThatStartNothingAreDone() throws Exception {
    Set<String> commands = commands("check", "explain", "plan", "test");
    commands.removeAll(analyses());
    assertFalse(commands.isEmpty());
    // The help text wraps the long examples of convert, but the generated page does not.
    List<String> conversions =
        Files.readAllLines(CliProcess.ROOT.resolve("docs/reference/commands.md")).stream()
            .filter(line -> line.startsWith("dedalus convert --from "))
            .map(line -> line.substring("dedalus ".length()))
            .toList();
    assertFalse(conversions.isEmpty());
    commands.addAll(conversions);
    commands.parallelStream().forEach(command -> assertDoneInProcess(words(command)));
  }

  @Tag("slow-docs")
  @Test
  void commandsThatRunAProtocolAreDone() throws Exception {
    Set<String> commands = commands("run", "bench");
    calls().keySet().forEach(protocol -> commands.remove(running(protocol)));
    commands.removeIf(command -> command.contains("--restore")); // DataFolderIT has a backup
    commands.removeAll(benchmarksByUrl());
    assertFalse(commands.isEmpty());
    for (String command : commands) {
      assertDone(shortened(words(command)));
    }
    assertEquals(List.of(temporary.resolve(CliProcess.STATE)), CliProcess.files(temporary));
  }

  /** Where the documentation shows how a protocol is run as planned, it is called so. */
  @Tag("slow-docs")
  @Test
  void callsAreAnswered() throws Exception {
    Set<String> shown = commands("run");
    SortedMap<String, List<List<String>>> byProtocol = calls();
    assertFalse(byProtocol.isEmpty());
    for (var calls : byProtocol.entrySet()) {
      List<String> run = new ArrayList<>(words(running(calls.getKey())));
      run.removeFirst();
      if (!shown.contains(running(calls.getKey()))) {
        run.addFirst("--base");
      }
      try (Running running = Running.start(temporary, run.toArray(String[]::new))) {
        for (List<String> call : calls.getValue()) {
          assertDoneInProcess(call);
        }
        running.command().stop();
        assertEquals(0, running.command().status());
      }
    }
  }

  @Tag("slow-docs")
  @Test
  void analysesObserveALoadedProtocol() throws Exception {
    assertFalse(analyses().isEmpty());
    for (String command : analyses()) {
      String sample = "crds/samples/" + words(command).getLast() + ".yaml";
      try (Running running = Running.start(temporary, sample);
          CliProcess load =
              CliProcess.start(
                  temporary, "bench", "--url", running.url(), "--seconds", "900", sample)) {
        load.await(running::hasReplied, "a reply");
        assertDoneInProcess(words(command));
      }
    }
  }

  @Tag("slow-docs")
  @Test
  void benchmarksByUrlLoadARunningProtocol() throws Exception {
    assertFalse(benchmarksByUrl().isEmpty());
    for (String command : benchmarksByUrl()) {
      List<String> words = shortened(words(command));
      try (Running running = Running.start(temporary, words(command).getLast())) {
        replace(words, "--url", running.url());
        assertDone(words);
      }
    }
  }

  private static List<String> benchmarksByUrl() throws IOException {
    return commands("bench").stream().filter(one -> one.contains("--url")).toList();
  }

  private static List<String> analyses() throws IOException {
    return commands("explain").stream().filter(one -> one.contains("--analyze")).toList();
  }

  /** The calls that are shown, by protocol. */
  private static SortedMap<String, List<List<String>>> calls() throws IOException {
    SortedMap<String, List<List<String>>> byProtocol = new TreeMap<>();
    // BulkLoadIT has files to send.
    for (String command :
        commands("call").stream().filter(one -> !one.contains("--from")).toList()) {
      List<String> words = words(command);
      byProtocol.computeIfAbsent(words.get(1), name -> new ArrayList<>()).add(words);
    }
    return byProtocol;
  }

  private static String running(String protocol) {
    return "run crds/samples/" + protocol + ".yaml";
  }

  private void assertDone(List<String> words) throws Exception {
    CliProcess command = CliProcess.run(temporary, words.toArray(String[]::new));
    assertEquals(0, command.status(), command.toString());
    assertTrue(command.out().length() > 0, command.toString());
  }

  private void assertDoneInProcess(List<String> words) {
    Outcome outcome = InProcess.run(temporary, words.toArray(String[]::new));
    String description = "dedalus " + String.join(" ", words) + "\n" + outcome;
    assertEquals(0, outcome.status(), description);
    assertTrue(outcome.out().length() > 0, description);
  }

  /** The same for a short time, on any free port, and without machines that only root can make. */
  private List<String> shortened(List<String> words) {
    List<String> shorter = new ArrayList<>(words);
    replace(shorter, "--for", "2s");
    replace(shorter, "--requests", "1000");
    replace(shorter, "--data", data.toString());
    for (String option : List.of("--port", "--machine")) {
      int at = shorter.indexOf(option);
      if (at >= 0) {
        shorter.subList(at, at + 2).clear();
      }
    }
    if (shorter.getFirst().equals("run") && !shorter.contains("--for")) {
      shorter.addAll(List.of("--for", "1s"));
    } else if (shorter.getFirst().equals("bench") && !shorter.contains("--requests")) {
      shorter.addAll(List.of("--requests", "500"));
    }
    return shorter;
  }

  private static void replace(List<String> words, String option, String value) {
    int at = words.indexOf(option);
    if (at >= 0) {
      words.set(at + 1, value);
    }
  }

  private static List<String> words(String command) {
    List<String> words = new ArrayList<>();
    Matcher matcher = WORD.matcher(command);
    while (matcher.find()) {
      words.add(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
    }
    return words;
  }

  /** All commands of these names, each once. */
  private static Set<String> commands(String... names) throws IOException {
    Set<String> found = new TreeSet<>();
    for (Path page : pages()) {
      for (String line : Files.readAllLines(page)) {
        Matcher matcher = COMMAND.matcher(line);
        if (matcher.matches() && List.of(names).contains(words(matcher.group(1)).getFirst())) {
          found.add(matcher.group(1));
        }
      }
    }
    return found;
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> help = Files.list(Golden.FOLDER.resolve("help"))) {
      help.filter(Files::isRegularFile)
          .filter(page -> !page.endsWith("dedalus.txt"))
          .sorted()
          .forEach(pages::add);
    }
    for (String name : List.of("README.md", "CONTRIBUTING.md", "docs/reference/command-line.md")) {
      pages.add(CliProcess.ROOT.resolve(name));
    }
    try (Stream<Path> library = Files.list(CliProcess.ROOT.resolve("docs/library"))) {
      library.filter(page -> page.toString().endsWith(".md")).sorted().forEach(pages::add);
    }
    return pages;
  }
}
