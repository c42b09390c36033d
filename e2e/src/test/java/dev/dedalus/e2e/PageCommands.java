package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Executes the commands after {@code $} on a page, and compares the output that the page shows. */
final class PageCommands {
  private static final String PROMPT = "    $ ";

  private final TestCluster cluster;
  private final Path page;

  /** The directory of the projects that the page has created. */
  private final Path projects;

  PageCommands(TestCluster cluster, Path page, Path projects) {
    this.cluster = cluster;
    this.page = page;
    this.projects = projects;
  }

  /** Runs every command, writes a transcript, and returns the output. */
  String run(Path transcriptFile) throws IOException, InterruptedException {
    Images.load(cluster);
    Transcript transcript = new Transcript();
    List<String> lines = Repository.lines(page);
    StringBuilder outputs = new StringBuilder();
    for (int line = 0; line < lines.size(); line++) {
      if (lines.get(line).startsWith(PROMPT)) {
        String command = lines.get(line).substring(PROMPT.length());
        String output = transcript.run(command, () -> execute(command));
        List<String> shown =
            lines.stream()
                .skip(line + 1L)
                .takeWhile(next -> !next.isBlank() && !next.startsWith(PROMPT))
                .toList();
        if (!shown.isEmpty()) {
          assertEquals(stableParts(shown.stream()), stableParts(output.lines()), command);
        }
        outputs.append(output);
      }
    }
    transcript.write(transcriptFile);
    return outputs.toString();
  }

  private String execute(String command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.replaceAll(word -> word.matches("(helm|crds)/.*") ? Repository.ROOT + "/" + word : word);
    int kustomize = words.indexOf("--kustomize");
    if (kustomize >= 0) {
      words.set(kustomize + 1, projects.resolve(words.get(kustomize + 1)).toString());
    }
    String program = words.removeFirst();
    if (program.equals("helm")) {
      words.add("--reset-values"); // other tests may have installed the chart with other values
      return cluster.helm(words.toArray(String[]::new));
    }
    assertEquals("kubectl", program, command);
    if (words.getFirst().equals("dedalus")) {
      words.set(0, Repository.ROOT.resolve("kubectl-dedalus").toString());
      words.add("--kubeconfig=" + cluster.kubeconfig());
      return Plugin.run(words);
    }
    return cluster.kubectl(words.toArray(String[]::new));
  }

  /** Drops what differs between runs: request ids, and all but the first two columns of a table. */
  private static List<String> stableParts(Stream<String> lines) {
    return lines
        .map(line -> line.strip().replaceAll("\\bid: \\d+", "id: ID"))
        .map(line -> String.join(" ", Arrays.stream(line.split(" {2,}")).limit(2).toList()))
        .toList();
  }
}
