package dev.dedalus.crds.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.crds.Durability;
import dev.dedalus.crds.Goals;
import dev.dedalus.crds.PodSettings;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ManifestReaderTest {
  private static final String HEAD =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: ledger}
      """;

  @Test
  void readsEveryField() {
    DedalusProtocol protocol =
        read(
            """
            spec:
              program: {library: paxos}
              parameters: {f: 1, who: "me"}
              workload: {requests: [{name: command, share: 0.5, payloadBytes: 32}]}
              goals: {throughput: 100000, maxPods: 29, maxCpu: "58", maxAddedHops: 4, entry: Relay}
              plan: {approval: Manual, rewrites: {disabled: [relay]}, switch: Recreate}
              durability: {mode: Ephemeral, size: 2Gi, storageClassName: fast, groupCommit: 2ms}
              access: {service: {type: NodePort}, routers: {min: 2, max: 3}}
              components: {acceptor: {resources: {requests: {cpu: 50m}}, podTemplate: {}}}
              paused: true
            """);
    assertEquals("paxos", protocol.spec().program().library());
    assertEquals("{f=1, who=\"me\"}", protocol.spec().parameters().toString());
    assertEquals(0.5, protocol.spec().workload().requests().getFirst().share());
    assertEquals(100000.0, protocol.spec().goals().throughput());
    assertEquals(Goals.Entry.Relay, protocol.spec().goals().entry());
    assertEquals("relay", protocol.spec().plan().rewrites().disabled().getFirst());
    assertEquals(Durability.Mode.Ephemeral, protocol.spec().durability().mode());
    assertEquals(2, protocol.spec().access().routers().min());
    assertTrue(protocol.spec().components().toString().contains("{cpu=50m}"));
    assertTrue(protocol.spec().paused());
  }

  @Test
  void fillsDefaults() {
    DedalusProtocol protocol = read("spec: {program: {library: paxos}}\n");
    assertEquals(Goals.Entry.Routers, protocol.spec().goals().entry());
    assertEquals(null, protocol.spec().goals().maxPods());
    assertEquals(Durability.Mode.Log, protocol.spec().durability().mode());
    assertEquals(4, protocol.spec().access().routers().max());
  }

  @Test
  void namesAnUnknownFieldAndWhatWasMeant() {
    assertEquals(
        "DED-0802 5:11 spec.goals.maxpods: spec.goals has no field \"maxpods\"; did you mean"
            + " \"maxPods\"? Allowed: throughput, maxPods, maxCpu, maxAddedHops, entry,"
            + " autoscale",
        problems("spec:\n  goals: {maxpods: 3}\n  program: {library: x}\n"));
  }

  @Test
  void whatGrowsWithItsLoadHasARangeOnly() {
    String goals = "spec:\n  program: {library: x}\n  goals: {autoscale: {minPods: %s}%s}\n%s";
    assertEquals(
        new Goals.Autoscale(5, 9, null),
        read(goals.formatted("5, maxPods: 9", "", "")).spec().goals().autoscale());
    assertTrue(problems(goals.formatted("5, maxPods: 4", "", "")).contains("is less than minPods"));
    assertTrue(
        problems(goals.formatted("5, maxPods: 9", ", maxPods: 9", ""))
            .contains("sets the throughput goal"));
    assertTrue(
        problems(goals.formatted("5, maxPods: 9", "", "  durability: {mode: Ephemeral}\n"))
            .contains("requires durability mode Log"));
  }

  @Test
  void namesWrongTypesAllAtOnce() {
    assertEquals(
        """
        DED-0803 5:20 spec.goals.maxPods: spec.goals.maxPods is the string "many"; it must be an integer
        DED-0803 5:34 spec.goals.maxCpu: spec.goals.maxCpu is true; it must be a number, or a string such as "500m"
        DED-0803 6:15 spec.parameters: spec.parameters is a list; it must be an object\
        """,
        sorted(
            """
            spec:
              goals: {maxPods: many, maxCpu: true}
              parameters: [1]
              program: {library: x}
            """));
  }

  @Test
  void takesQuantitiesAsNumbersToo() {
    DedalusProtocol protocol =
        read(
            """
            spec:
              program: {library: x}
              goals: {maxCpu: 4}
              durability: {size: 1_000}
              pods: {resources: {requests: {cpu: 0.50, memory: 1e3}, limits: {cpu: 1.0}}}
            """);
    assertEquals("4", protocol.spec().goals().maxCpu());
    assertEquals("1000", protocol.spec().durability().size());
    PodSettings.Resources resources = protocol.spec().pods().resources();
    assertEquals(
        "0.5/1000", resources.requests().get("cpu") + "/" + resources.requests().get("memory"));
    assertEquals("1", resources.limits().get("cpu"));
    for (String wrong : new String[] {"1e999999999", ".inf", "-1", "lots", "[1]", "0x10"}) {
      String found = problems("spec: {program: {library: x}, goals: {maxCpu: " + wrong + "}}\n");
      assertTrue(found.startsWith("DED-080"), wrong + ": " + found);
    }
  }

  @Test
  void saysWhatAnEnumAllows() {
    assertEquals(
        "DED-0805 4:27 spec.durability.mode: spec.durability.mode cannot be \"ephemeral\";"
            + " did you mean \"Ephemeral\"? Allowed: Ephemeral, Log",
        problems("spec: {durability: {mode: ephemeral}, program: {library: x}}\n"));
  }

  @Test
  void checksRanges() {
    assertEquals(
        "DED-0805 4:25 spec.goals.maxPods: spec.goals.maxPods is 0; it must be at least 1",
        problems("spec: {goals: {maxPods: 0}, program: {library: x}}\n"));
  }

  @Test
  void wantsExactlyOneProgram() {
    assertEquals(
        "DED-0806 4:17 spec.program: spec.program names no program; give exactly one of library,"
            + " inline, configMapRef",
        problems("spec: {program: {}}\n"));
    assertEquals(
        "DED-0806 4:17 spec.program: spec.program names several programs; give exactly one of"
            + " library, inline, configMapRef",
        problems("spec: {program: {library: a, inline: b}}\n"));
  }

  @Test
  void namesMissingFields() {
    assertEquals("DED-0804 4:7 spec.program: spec.program is missing", problems("spec: {}\n"));
    assertEquals("DED-0804 1:1 spec: spec is missing", problems(""));
  }

  @Test
  void findsTheProtocolAmongOtherObjects() {
    String other = "\n---\nkind: ConfigMap\nmetadata: {name: m}\ndata: {a: text, b: 1}\n---\n";
    ManifestResult result =
        ManifestReader.read("x.yaml", other + HEAD + "spec: {program: {library: x}}\n---\n");
    assertEquals("", text(result));
    assertEquals("{m={a=text}}", result.manifest().orElseThrow().configMaps().toString());
    String two = problems("spec: {program: {library: x}}\n---\n" + HEAD);
    assertEquals(
        "DED-0801 6:1 : the file holds 2 protocols; put each protocol in a separate file", two);
  }

  @Test
  void takesWhatKubectlPrints() {
    String indented = (HEAD + "spec: {program: {library: x}}\nstatus: {phase: Running}").indent(4);
    String item =
        "  -"
            + indented
                .substring(3)
                .replace("{name: ledger}", "{name: ledger, uid: 7, generation: 1}");
    String list = "apiVersion: v1\nkind: List\nmetadata: {resourceVersion: \"\"}\nitems:\n" + item;
    ManifestResult result = ManifestReader.read("x.yaml", list);
    assertEquals("", text(result));
    assertEquals("ledger", result.manifest().orElseThrow().protocol().metadata().name());
  }

  @Test
  void usesAliases() {
    DedalusProtocol protocol =
        read(
            """
            spec:
              program: {library: x}
              components:
                a: &a {resources: &r {requests: {cpu: 50m}}, podTemplate: {labels: {of: a}}}
                b: *a
                c: {<<: *a, podTemplate: {labels: {of: c}}}
            """);
    var components = protocol.spec().components();
    assertEquals(components.get("a"), components.get("b"));
    String merged = String.valueOf(components.get("c"));
    assertTrue(merged.contains("cpu=50m") && merged.contains("{of=c}"), merged);
    String wrong = problems("spec: {program: *x}\n");
    assertTrue(wrong.startsWith("DED-0801 4:17 : found undefined alias x;"), wrong);
  }

  @Test
  void aScalarCanHaveAnAnchor() {
    DedalusProtocol protocol = read("spec: {program: {library: &x kv}, parameters: {a: *x}}\n");
    assertEquals("\"kv\"", String.valueOf(protocol.spec().parameters().get("a")));
  }

  @Test
  void nestingHasAnEnd() {
    for (String value : List.of("&a [*a]", "&a {b: *a}", "&a {<<: *a, b: *a}", "[".repeat(9999))) {
      String problem = problems("spec: " + value + "\n");
      assertTrue(problem.startsWith("DED-0801 4:"), problem);
    }
  }

  /** Ten lines that stand for a billion values. */
  @Test
  void aliasesOfAliasesHaveAnEnd() {
    StringBuilder text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for (int i = 1; i < 10; i++) {
      String before = "*a" + (i - 1);
      text.append("a%d: &a%d [%s]\n".formatted(i, i, (before + ", ").repeat(9) + before));
    }
    String problem = problems(text.toString());
    assertTrue(problem.contains("expand to more than 10000 values"), problem);
  }

  @Test
  void refusesOtherKindsAtOnce() {
    ManifestResult result = ManifestReader.read("x.yaml", "apiVersion: v1\nkind: Pod\nfoo: 1\n");
    assertEquals(2, result.problems().size());
    assertEquals("apiVersion is the string \"v1\"", result.problems().getFirst().message());
  }

  @Test
  void saysWhereYamlIsBroken() {
    for (String text :
        new String[] {
          "",
          "a: [1",
          "\tx",
          "a: *b",
          "a: 1\na: 2",
          "- 1",
          "7",
          "a: \"\\q\"",
          "\u0000",
          "? a",
          "&a [*a]"
        }) {
      ManifestResult result = ManifestReader.read("x.yaml", text);
      assertTrue(result.manifest().isEmpty(), text);
      assertTrue(result.problems().getFirst().place().line() >= 1);
    }
  }

  @Test
  void namesWhatYamlExpected() {
    String text = text(ManifestReader.read("x.yaml", "a: 1\n  b: 2\n"));
    assertTrue(text.startsWith("DED-0801 2:4 : mapping values are not allowed here"), text);
  }

  @Test
  void limitsDepthAndSize() {
    String deep = HEAD + "spec: " + "[".repeat(2000) + "]".repeat(2000);
    assertTrue(ManifestReader.read("x.yaml", deep).manifest().isEmpty());
    String large = HEAD + "#" + "x".repeat(ManifestReader.BYTES_MAX);
    assertEquals(
        "the file is larger than 1 MiB",
        ManifestReader.read("x.yaml", large).problems().getFirst().message());
    String inline = "spec: {program: {inline: " + "x".repeat(300 << 10) + "}}\n";
    assertTrue(problems(inline).contains("larger than 256 KiB"));
  }

  private static DedalusProtocol read(String spec) {
    ManifestResult result = ManifestReader.read("x.yaml", HEAD + spec);
    assertEquals("", text(result));
    return result.manifest().orElseThrow().protocol();
  }

  private static String problems(String spec) {
    return text(ManifestReader.read("x.yaml", HEAD + spec));
  }

  private static String sorted(String spec) {
    return problems(spec).lines().sorted().collect(Collectors.joining("\n"));
  }

  private static String text(ManifestResult result) {
    return result.problems().stream()
        .map(problem ->
            problem.code().code()
                + " "
                + problem.place().line()
                + ":"
                + problem.place().column()
                + " "
                + problem.path()
                + ": "
                + problem.message()
                + problem.help().map(help -> "; " + help).orElse(""))
        .collect(Collectors.joining("\n"));
  }
}
