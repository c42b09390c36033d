package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.operator.plan.PlanOutcome;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.operator.validate.Validation;
import dev.dedalus.planner.search.CancellationToken;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The sample manifests, and the validated specs and plans that the operator derives. */
public final class Samples {
  private static final Path FOLDER = Path.of("../crds/samples");

  /** The node image of all test plans. */
  public static final String IMAGE = "example/node:1";

  static final Platform PLATFORM = Platform.KUBERNETES.withOperatorIn(Optional.of("dedalus"));

  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final String UID = "00000000-0000-0000-0000-000000000001";
  private static final Map<String, Validated.Valid> VALIDATED = new ConcurrentHashMap<>();

  private Samples() {}

  /** Names of all samples. */
  public static List<String> all() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".yaml"))
          .map(name -> name.replace(".yaml", ""))
          .sorted()
          .toList();
    }
  }

  /** Returns the samples of tier 1. The slow group {@code rewrites} plans all of them. */
  public static List<String> representative() {
    return List.of(
        "benchmark-hash-set",
        "benchmark-twopc",
        "chain",
        "kv-secure",
        "quorum-write",
        "tickets",
        "trial",
        "twopc",
        "voting",
        "voting-relay",
        "voting-small");
  }

  /** A sample's text. */
  public static String text(String name) throws IOException {
    return Files.readString(FOLDER.resolve(name + ".yaml"));
  }

  /** A manifest as a newly created resource. */
  static ProtocolResource resource(String text) {
    ProtocolResource protocol = YAML.unmarshal(text, ProtocolResource.class);
    protocol.setSpec(withClients(protocol.getSpec()));
    protocol.getMetadata().setNamespace("test");
    protocol.getMetadata().setUid(UID);
    protocol.getMetadata().setGeneration(1L);
    return protocol;
  }

  /** Gives a spec without a workload binary clients, for which a few pods get rewrites. */
  public static JsonNode withClients(JsonNode spec) {
    JsonNode copy = spec.deepCopy();
    if (copy.isObject() && !copy.has("workload")) {
      copy.withObject("/workload").put("transport", "Binary");
    }
    return copy;
  }

  /** Validates a manifest that must be valid, once per JVM. */
  public static Validated.Valid valid(String text) {
    return VALIDATED.computeIfAbsent(text, Samples::validate);
  }

  private static Validated.Valid validate(String text) {
    Fetched fetched =
        new Fetched(
            resource(text), new ProgramText.InSpec(), List.of(), List.of(), List.of(), List.of());
    Validated validated = validated(fetched);
    return assertInstanceOf(Validated.Valid.class, validated, validated::toString);
  }

  /** Validates in this JVM, with the latest library revision as the initial one. */
  public static Validated validated(Fetched fetched) {
    return Validation.of(fetched, LibraryRevision.LATEST, fetched.activePlan(), PlanCache.checks())
        .orElseThrow();
  }

  /** The blueprint of a manifest's plan, which is searched once per JVM. */
  public static Blueprint blueprint(String text) {
    return blueprint(text, PLATFORM);
  }

  /** The same for another platform. */
  public static Blueprint blueprint(String text, Platform platform) {
    PlanOutcome outcome =
        PlanCache.plan(valid(text), IMAGE, OptionalInt.empty(), CancellationToken.NONE);
    PlanOutcome.Made made = assertInstanceOf(PlanOutcome.Made.class, outcome, outcome::toString);
    return blueprint(text, made.content(), platform);
  }

  /** The blueprint of a manifest with a given plan. */
  static Blueprint blueprint(String text, PlanContent plan, Platform platform) {
    Manifest manifest = ManifestReader.read("test", text).manifest().orElseThrow();
    String name = manifest.protocol().metadata().name();
    return new Blueprint(
        "test",
        name,
        new OwnerReferenceBuilder()
            .withApiVersion("dedalus.dev/v1alpha1")
            .withKind("DedalusProtocol")
            .withName(name)
            .withUid(UID)
            .withController(true)
            .build(),
        plan,
        manifest.protocol().spec(),
        platform,
        null);
  }
}
