package dev.dedalus.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.encoding.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * The objects that the operator of a release wrote for the protocol {@code store}, as {@code
 * e2e/record-operator-objects} has recorded them. Never record a release's file again with other
 * code than that release's.
 *
 * @param name the release's number and the manifest's name, such as {@code 4/store}
 */
record ReleasedObjects(String name, JsonNode content) {
  static final Path DIRECTORY = Path.of("src/test/resources/dev/dedalus/operator/released");

  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** When the objects were recorded. */
  enum State {
    RUNNING("running"),
    HIBERNATED("hibernated"),
    /** After the protocol was deleted. */
    RETAINED("retained");

    private final String key;

    State(String key) {
      this.key = key;
    }
  }

  static ReleasedObjects read(String name) throws IOException {
    try (InputStream bytes =
        new GZIPInputStream(Files.newInputStream(DIRECTORY.resolve(name + ".json.gz")))) {
      JsonNode content = Json.MAPPER.readTree(bytes);
      for (JsonNode entries : content.findValues("binaryData")) {
        entries
            .properties()
            .forEach(
                entry -> entry.setValue(content.get("binaries").get(entry.getValue().asInt())));
      }
      return new ReleasedObjects(name, content);
    }
  }

  /** The manifest that the release was given. */
  String manifest() throws IOException {
    return Files.readString(DIRECTORY.resolve(name + ".yaml"));
  }

  boolean has(State state) {
    return !content.path(state.key).isEmpty();
  }

  /** The objects of one kind while the protocol ran. */
  <T extends HasMetadata> List<T> running(Class<T> kind) {
    return content
        .get(State.RUNNING.key)
        .valueStream()
        .filter(object -> object.get("kind").asText().equals(HasMetadata.getKind(kind)))
        .map(object -> JSON.convertValue(object, kind))
        .toList();
  }

  PlanResource plan() {
    return running(PlanResource.class).getFirst();
  }

  ProtocolResource protocol() {
    return running(ProtocolResource.class).getFirst();
  }

  /**
   * Creates the objects in the namespace of a stopped operator, with their owners, field managers
   * and the statuses that the release wrote. Claims are unbound.
   */
  void load(State state, OperatorFixture target) throws IOException {
    Map<String, String> replacements = new LinkedHashMap<>();
    replacements.put(protocol().getMetadata().getNamespace(), target.namespace);
    for (JsonNode recorded : content.required(state.key)) {
      String text = recorded.toString();
      for (Map.Entry<String, String> replacement : replacements.entrySet()) {
        text = text.replace(replacement.getKey(), replacement.getValue());
      }
      replacements.put(
          recorded.at("/metadata/uid").asText(),
          create((ObjectNode) Json.MAPPER.readTree(text), target));
    }
  }

  /** Returns the new UID. */
  private static String create(ObjectNode object, OperatorFixture target) {
    ObjectNode metadata = object.withObjectProperty("metadata");
    JsonNode managers = metadata.get("managedFields");
    JsonNode status = object.remove("status");
    metadata.retain("name", "namespace", "labels", "annotations", "ownerReferences", "finalizers");
    removeAllocations(object);

    // A generic resource, so that today's Java types neither add nor drop a field.
    var resource =
        target
            .client
            .genericKubernetesResources(
                object.get("apiVersion").asText(), object.get("kind").asText())
            .inNamespace(target.namespace)
            .resource(JSON.convertValue(object, GenericKubernetesResource.class));
    String uid = resource.create().getMetadata().getUid();
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    if (object.get("apiVersion").asText().startsWith("dedalus.dev/")) {
      // The new object has its first generation.
      status
          .findParents("observedGeneration")
          .forEach(parent -> ((ObjectNode) parent).put("observedGeneration", 1));
      status.path("conditions").forEach(one -> ((ObjectNode) one).put("observedGeneration", 1));
      resource.subresource("status").patch(merge, "{\"status\":" + status + "}");
    }
    resource.patch(merge, "{\"metadata\":{\"managedFields\":" + managers + "}}");
    return uid;
  }

  /** Removes the address of a Service and the volume of a claim, which another cluster chose. */
  private static void removeAllocations(ObjectNode object) {
    if (object.at("/spec/clusterIP").asText().contains(".")) {
      object.withObjectProperty("spec").remove(List.of("clusterIP", "clusterIPs"));
    }
    if (object.path("spec").has("volumeName")) {
      object.withObjectProperty("spec").remove("volumeName");
      object
          .withObject("/metadata/annotations")
          .remove(
              List.of("pv.kubernetes.io/bind-completed", "pv.kubernetes.io/bound-by-controller"));
    }
  }
}
