package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.CancellationToken;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Volumes of release 2 have no record, and are named after the hash of their plan's nodes. The
 * operator adopts them only if it plans the same nodes for the same spec. The specs are that
 * release's samples, and commit c7210f8 computed the hashes, which must never be updated.
 *
 * <p>Release 2 partitioned {@code twopc} by client, which now needs {@code workload.clients}.
 */
class UnrecordedVolumesTest {
  @ParameterizedTest
  @Tag("tier-2")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          chain | 4 | 005fee6569c7890fdb1258c845b06d91 | \
            {name: put, share: 0.3, payloadBytes: 16}, {name: get, share: 0.7, payloadBytes: 16}
          kv | 12 | e02df0afcafd6210309fd1cc8c48a367 | \
            {name: put, share: 0.5, payloadBytes: 16}, {name: get, share: 0.5, payloadBytes: 16}
          lock | 12 | f080adf85fb3c67fc8ee4087b277f88e | \
            {name: acquire, share: 0.4}, {name: renew, share: 0.2}, {name: release, share: 0.4}
          log | 12 | 0a0e81f45de326ba5aefcafff9ec4211 | \
            {name: append, share: 0.5, payloadBytes: 64}, {name: read, share: 0.5}
          quorum-write | 8 | 1850ddb30e4c3e1badf57a0387988355 | \
            {name: put, share: 0.5, payloadBytes: 16}, {name: get, share: 0.5, payloadBytes: 16}
          twopc | 10 | c354d530356eac4f4c642b2358d99acb | \
            {name: deposit, share: 0.4, payloadBytes: 8}, {name: transfer, share: 0.4, payloadBytes: 8}, \
            {name: balance, share: 0.2, payloadBytes: 8}
          """)
  void theFirstRevisionPlansTheNodesOfRelease2(
      String program, int pods, String nodesHash, String requests) {
    ReadResult reading =
        read(
            "program: {library: %s}, goals: {maxPods: %d}, workload: {%srequests: [%s]}"
                .formatted(
                    program, pods, program.equals("twopc") ? "clients: 32, " : "", requests));
    Plan plan =
        PlanningOutcome.search(
                reading, reading.forStoredData().inputs().orElseThrow(), CancellationToken.NONE)
            .plan()
            .orElseThrow();
    assertEquals(nodesHash, plan.nodesHash());
  }

  @Test
  void aProgramThatRelease2LackedCannotHaveWrittenThem() {
    String message = read("program: {library: store}").findings().getFirst().message();
    assertTrue(message.endsWith("release 2, whose library had no program \"store\""), message);
  }

  private static ReadResult read(String spec) {
    String text =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: test}
        spec: {%s}
        """
            .formatted(spec);
    return ManifestInputs.of(
        ManifestReader.read("test.yaml", text).manifest().orElseThrow(),
        Optional.empty(),
        LibraryRevision.FIRST);
  }
}
