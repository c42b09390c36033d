package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Executes each tutorial from top to bottom: edits its files, runs its commands, and compares their
 * output with the page. The title of a code block names a file. A {@code diff} block edits the
 * file, a title that begins with "end of" extends it, and any other block replaces it. In the
 * output, a line of two dots matches any omitted lines, and two dots within a line match any text.
 *
 * <p>{@code -Dcommand=LAUNCHER} runs the commands with a packaged build.
 */
@Timeout(600)
@Tag("slow-docs")
class TutorialIT {
  private static final Pattern FILE = Pattern.compile("```(\\w+) title=\"(end of )?(\\S+)\"");
  private static final Pattern FAILURE = Pattern.compile(": (error |failed)");
  private static final String FENCE = "```";
  private static final String COMMAND = "    ./dedalus ";
  private static final String KILL = "    kill -9 PID";
  private static final Pattern SERVER = Pattern.compile(" store-0-0 (\\d+),");

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path folder = Path.of("");

  private final List<CliProcess> running = new ArrayList<>();
  private Optional<CliProcess> dev = Optional.empty();
  private int edits;
  private int commands;

  @Test
  void theReplicatedServiceIsAsThePageSays() throws Exception {
    follow("docs/start/tutorial.md");
    assertTrue(edits >= 6 && commands >= 13, edits + " edits, " + commands + " commands");
  }

  @Test
  void theProtocolIsAsThePageSays() throws Exception {
    follow("docs/start/protocol.md");
    assertTrue(edits >= 10 && commands >= 13, edits + " edits, " + commands + " commands");
  }

  /** {@code OneHostE2E} runs the page's commands for Kubernetes. */
  @Test
  void theOptimizedProtocolIsAsThePageSays() throws Exception {
    follow("docs/start/optimize.md");
    assertTrue(edits >= 4 && commands >= 10, edits + " edits, " + commands + " commands");
  }

  private void follow(String page) throws Exception {
    Deque<String> lines = new ArrayDeque<>(Files.readAllLines(CliProcess.ROOT.resolve(page)));
    try {
      while (!lines.isEmpty()) {
        String line = lines.pop();
        if (line.startsWith(FENCE)) {
          edit(line, block(lines));
        } else if (line.startsWith(COMMAND)) {
          execute(line.substring(COMMAND.length()), output(lines));
        } else if (line.equals(KILL)) {
          killAServer();
        } else if (line.startsWith("Press Ctrl-C to stop `dedalus dev`")) {
          dev.orElseThrow().stop();
          assertEquals(0, running.removeLast().status());
          dev = Optional.empty();
        }
      }
      for (CliProcess command : running) {
        command.stop();
        assertEquals(0, command.status(), command.toString());
      }
    } finally {
      running.forEach(CliProcess::close);
    }
  }

  /** Reads a code block, including its closing fence. */
  private static List<String> block(Deque<String> lines) {
    List<String> block = new ArrayList<>();
    for (String line = lines.pop(); !line.equals(FENCE); line = lines.pop()) {
      block.add(line);
    }
    return block;
  }

  private void edit(String fence, List<String> block) throws Exception {
    edits++;
    Matcher title = FILE.matcher(fence);
    assertTrue(title.matches(), "the code block names no file: " + fence);
    Path file = folder.resolve(title.group(3));
    assertTrue(Files.exists(file), "dedalus init has not created " + file);
    List<String> text = new ArrayList<>(Files.readAllLines(file));
    if (title.group(1).equals("diff")) {
      patch(text, block);
    } else {
      if (title.group(2) == null) {
        text.clear();
      }
      text.addAll(block);
    }
    int printed = dev.map(command -> command.out().length()).orElse(0);
    Files.write(file, text);
    dev.ifPresent(command ->
        command.await(
            () -> command.out().substring(printed).matches("(?s).*(reloaded in|are unchanged).*"),
            "the reload"));
  }

  /** Applies a diff, which must fit in exactly one place so that a reader cannot misplace it. */
  private static void patch(List<String> text, List<String> diff) {
    List<String> before = without("+", diff);
    int start = Collections.indexOfSubList(text, before);
    assertTrue(start >= 0, "the file does not contain " + before);
    assertEquals(start, Collections.lastIndexOfSubList(text, before), "ambiguous: " + before);
    text.subList(start, start + before.size()).clear();
    text.addAll(start, without("-", diff));
  }

  /** Returns one side of a diff: the lines that lack the marker, without their first column. */
  private static List<String> without(String marker, List<String> diff) {
    return diff.stream()
        .filter(line -> !line.startsWith(marker))
        .map(line -> line.isEmpty() ? line : line.substring(1))
        .toList();
  }

  /** Reads the output that the page shows for a command. */
  private static List<String> output(Deque<String> lines) {
    List<String> output = new ArrayList<>();
    while (isOutput(lines.peek())) {
      output.add(lines.pop().stripTrailing());
    }
    while (!output.isEmpty() && output.getLast().isEmpty()) {
      output.removeLast();
    }
    return output;
  }

  private static boolean isOutput(@Nullable String line) {
    return line != null && !line.startsWith(COMMAND) && (line.isBlank() || line.startsWith("    "));
  }

  private void execute(String words, List<String> expected) throws Exception {
    commands++;
    CliProcess command = start(words);
    Pattern pattern = pattern(expected);
    if (words.matches("(run|dev) .*")) {
      dev = Optional.of(command).filter(_ -> words.startsWith("dev "));
      running.add(command);
      var _ = command.awaitLine("Press Ctrl-C");
      assertTrue(pattern.matcher(command.out()).matches(), command.toString());
    } else if (expected.getFirst().startsWith("    dedalus: ")) {
      assertNotEquals(0, command.status(), command.toString());
      assertTrue(pattern.matcher(command.errors()).matches(), command.toString());
    } else {
      boolean wrong = expected.stream().anyMatch(FAILURE.asPredicate());
      assertEquals(wrong ? 1 : 0, command.status(), command.toString());
      assertTrue(pattern.matcher(command.out()).matches(), command.toString());
    }
  }

  private CliProcess start(String words) throws IOException {
    String launcher = System.getProperty("command");
    if (launcher == null) {
      return CliProcess.startClosed(folder, temporary, words.split(" "));
    }
    // Hints in the output repeat the name by which the command was called.
    Path link = folder.resolve("dedalus");
    if (!Files.exists(link)) {
      Files.createSymbolicLink(link, Path.of(launcher));
    }
    return CliProcess.startOtherBuildIn(
        folder, temporary, List.of(("./dedalus " + words).split(" ")));
  }

  private void killAServer() throws Exception {
    Matcher server = SERVER.matcher(running.getLast().out());
    assertTrue(server.find(), running.getLast().toString());
    CliProcess.signal("KILL", Long.parseLong(server.group(1)));
  }

  private static Pattern pattern(List<String> lines) {
    return Pattern.compile(
        lines.stream()
            .map(line -> line.isEmpty() ? "" : line.substring(4))
            .map(line -> line.equals("..") ? "(?:.*\n)*?" : withGaps(line) + "\n")
            .collect(Collectors.joining()));
  }

  private static String withGaps(String line) {
    return Arrays.stream(line.split("\\.\\.", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining(".*"));
  }
}
