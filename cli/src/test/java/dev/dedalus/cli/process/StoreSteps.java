package dev.dedalus.cli.process;

import dev.dedalus.cli.input.InputReader;
import dev.dedalus.inputs.ReadResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Steps that spread the store over exactly so many pods, also where more do not make it faster:
 * votes are counted by nodes of their own.
 */
final class StoreSteps {
  /** As written: 2 proposers, 3 acceptors, 3 replicas, a router. */
  private static final int WRITTEN = 9;

  private static final int PROPOSERS = 2;

  /** The relations of the rules that count votes. */
  private static final Pattern COUNTING = Pattern.compile("\\bpaxos::(vote|votes|chosen)\\b");

  private StoreSteps() {}

  /** The manifest whose goals they replace. */
  static Path sample() {
    return CliProcess.ROOT.resolve("crds/samples/kv.yaml");
  }

  /** Writes a file with steps. */
  static Path write(Path folder, int pods) throws Exception {
    if (pods < WRITTEN || (pods - WRITTEN) % PROPOSERS != 0) {
      throw new IllegalArgumentException("kv has an odd number of pods, from 9, not " + pods);
    }
    return Files.writeString(folder.resolve("steps-" + pods), steps(pods));
  }

  private static String steps(int pods) throws Exception {
    if (pods == WRITTEN) {
      return "[]";
    }
    ReadResult reading = InputReader.read(sample(), Map.of());
    String counting =
        reading.inputs().orElseThrow().program().component("proposer").rules().stream()
            .filter(rule -> rule.id().matches("r\\d+"))
            .filter(rule -> COUNTING.matcher(rule.rule().toString()).find())
            .map(rule -> '"' + rule.id() + '"')
            .collect(Collectors.joining(", "));
    return """
    [{"rewrite": "mutually-independent-decoupling", "component": "proposer", "rules": [%s], "into": "counter"},
     {"rewrite": "co-hash-partitioning", "component": "counter", "keys": {"paxos::p2b": ["b", "slot"]},
      "partitions": %d}]
    """
        .formatted(counting, (pods - WRITTEN) / PROPOSERS);
  }
}
