package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every sample that no other test applies: it gets Ready, its plan is certified, it answers. Four
 * machines, since the four replicas of PBFT share none.
 */
@Tag("slow-cluster-install")
@NeedsCluster(nodes = 4)
class SamplesE2E {
  private static final String NAMESPACE = "samples";

  /** The first request opens TLS connections between cold JVMs, which all share two cores. */
  private static final String TIMEOUT = "?timeout=1m";

  /** FirstProtocolE2E, ForeignPodE2E, NodeLossE2E, ScaleE2E, AccessE2E. */
  private static final List<String> ELSEWHERE =
      List.of(
          "kv-secure.yaml", "quorum-write.yaml", "trial.yaml", "voting-small.yaml", "voting.yaml");

  private final TestCluster cluster;

  SamplesE2E(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** A request, its fields, and what the answer has. */
  record Call(String request, String fields, String answer) {}

  /** A sample, and what is asked of it, in order. */
  record Sample(String name, List<Call> calls) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Sample> samples() {
    return List.of(
        new Sample(
            "benchmark-hash-set", List.of(new Call("put", "{\"item\":\"pear\"}", "\"stored\""))),
        new Sample(
            "benchmark-paxos",
            List.of(new Call("order", "{\"payload\":\"aGk=\"}", "\"committed\""))),
        new Sample(
            "benchmark-pbft", List.of(new Call("order", "{\"payload\":\"aGk=\"}", "\"done\""))),
        new Sample(
            "benchmark-twopc",
            List.of(new Call("begin", "{\"payload\":\"aGk=\"}", "\"committed\""))),
        new Sample("chain", store()),
        new Sample("kv", store()),
        new Sample("kv-backup", store()),
        new Sample("kv-sharded", store()),
        new Sample("raft", store()),
        new Sample(
            "store",
            List.of(
                new Call(
                    "put",
                    "{\"bucket\":\"b\",\"key\":\"k\",\"value\":\"v\",\"ttl\":0}",
                    "\"stored\""),
                new Call("get", "{\"bucket\":\"b\",\"key\":\"k\"}", "\"v\""))),
        new Sample(
            "queue",
            List.of(
                new Call(
                    "push",
                    "{\"queue\":\"q\",\"body\":\"work\",\"delay\":0,\"attempts\":1}",
                    "\"pushed\""),
                new Call("take", "{\"queue\":\"q\",\"timeout\":60000}", "\"work\""))),
        new Sample("lock", lock()),
        new Sample("sharded-lock", lock()),
        new Sample(
            "log",
            List.of(
                new Call("append", "{\"entry\":\"aGk=\"}", "\"appended\""),
                new Call("read", "{\"offset\":0}", "aGk="))),
        new Sample(
            "ledger",
            List.of(
                new Call("open", "{\"book\":1,\"account\":1}", "\"ok\""),
                new Call("lookup", "{\"book\":1,\"account\":1}", "\"balances\""))),
        new Sample("bank", List.of(new Call("totals", "{}", "\"figures\""))),
        new Sample("shop", List.of(new Call("shows", "{}", "\"listing\""))),
        new Sample("users", List.of(new Call("in_city", "{\"city\":\"York\"}", "\"counted\""))),
        new Sample(
            "tickets",
            List.of(
                new Call("hold", "{\"seat\":\"A1\",\"customer\":\"ada\"}", "\"held\""),
                new Call("hold", "{\"seat\":\"A1\",\"customer\":\"bob\"}", "\"ada\""))),
        new Sample(
            "twopc",
            List.of(
                new Call("deposit", "{\"account\":\"a\",\"amount\":10}", "\"done\""),
                new Call(
                    "transfer", "{\"source\":\"a\",\"target\":\"b\",\"amount\":4}", "\"done\""))),
        new Sample(
            "voting-relay",
            List.of(new Call("command", "{\"payload\":\"aGk=\"}", "\"committed\""))));
  }

  /** Returns all samples, or those that {@code -Dsamples=kv,raft} names. */
  static List<Sample> selectedSamples() {
    String names = System.getProperty("samples");
    return samples().stream()
        .filter(sample -> names == null || List.of(names.split(",", -1)).contains(sample.name()))
        .toList();
  }

  private static List<Call> lock() {
    return List.of(
        new Call("acquire", "{\"lock\":\"l\",\"seconds\":600}", "\"acquired\""),
        new Call("acquire", "{\"lock\":\"l\",\"seconds\":600}", "\"busy\""));
  }

  private static List<Call> store() {
    return List.of(
        new Call("put", "{\"key\":\"k\",\"value\":\"v\"}", "\"stored\""),
        new Call("get", "{\"key\":\"k\"}", "\"v\""));
  }

  @BeforeAll
  static void installTheOperator(TestCluster cluster) {
    new Charts(cluster).prepare(NAMESPACE);
  }

  @AfterAll
  static void deleteTheNamespace(TestCluster cluster) {
    Namespaces.delete(cluster, NAMESPACE);
  }

  @ParameterizedTest
  @MethodSource("selectedSamples")
  void answers(Sample sample, @TempDir Path directory) throws Exception {
    String file = Files.writeString(directory.resolve("sample.yaml"), manifest(sample)).toString();
    String resource = "ded/" + sample.name();
    kubectl("apply", "--filename", file);
    Readiness.await(cluster, NAMESPACE, resource);
    String plan = "{.status.conditions[?(@.type==\"PlanAccepted\")].reason}";
    assertEquals("Certified", kubectl("get", resource, "--output=jsonpath=" + plan));
    try (PortForward router = PortForward.open(cluster, NAMESPACE, sample.name(), 8080)) {
      for (Call call : sample.calls()) {
        long start = System.nanoTime();
        String answer =
            router.postFields("/v1/requests/" + call.request() + TIMEOUT, call.fields());
        long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
        System.err.printf("%s answered %s in %d ms%n", sample, call.request(), millis);
        assertTrue(answer.contains(call.answer()), call + ": " + answer);
      }
    }
  }

  /**
   * Returns the text of a sample, but with a smaller budget for {@code kv-sharded}. Starting its 24
   * JVMs and compiling their code occupies both cores of a small test machine for over four
   * minutes. {@link ScaleE2E} starts 25 pods of a simpler program.
   */
  private static String manifest(Sample sample) throws IOException {
    String text =
        Files.readString(Repository.ROOT.resolve("crds/samples/" + sample.name() + ".yaml"));
    return sample.name().equals("kv-sharded") ? text.replace("maxPods: 24", "maxPods: 16") : text;
  }

  /** The pods of a sample that has failed would starve the next samples. */
  @AfterEach
  void deleteTheSample() {
    kubectl("delete", "ded", "--all", "--wait");
    if (!kubectl("get", "pods", "--output=name").isBlank()) {
      kubectl("wait", "--for=delete", "pods", "--all", "--timeout=120s");
    }
  }

  @Test
  void noSampleIsLeftOut() throws IOException {
    Set<String> applied = new TreeSet<>(ELSEWHERE);
    samples().forEach(sample -> applied.add(sample.name() + ".yaml"));
    try (Stream<Path> files = Files.list(Repository.ROOT.resolve("crds/samples"))) {
      assertEquals(
          applied,
          new TreeSet<>(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.endsWith(".yaml"))
                  .toList()));
    }
  }

  private String kubectl(String... arguments) {
    List<String> words = new ArrayList<>(List.of("--namespace=" + NAMESPACE));
    words.addAll(Arrays.asList(arguments));
    return cluster.kubectl(words.toArray(String[]::new));
  }
}
