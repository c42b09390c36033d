package dev.dedalus.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.apply.ObjectWriter;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The objects of one namespace, with the semantics of the API server's writes. */
final class ObjectStore {
  static final KubernetesSerialization JSON = new KubernetesSerialization();

  private final Map<String, HasMetadata> objects = new TreeMap<>();
  private final Map<String, JsonNode> lastApplied = new HashMap<>();
  private final InstantSource clock;
  private long version;
  private long statusWrites;

  ObjectStore(InstantSource clock) {
    this.clock = clock;
  }

  /** The number of changes that informers report. The status of a protocol is not among them. */
  long events() {
    return version - statusWrites;
  }

  <T> List<T> list(Class<T> kind) {
    return objects.values().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
    return Optional.ofNullable(objects.get(kind.getSimpleName() + "/" + name)).map(kind::cast);
  }

  /** Stores a new or a changed object. */
  <T extends HasMetadata> T put(T object) {
    ObjectMeta metadata = object.getMetadata();
    metadata.setResourceVersion(Long.toString(++version));
    if (metadata.getUid() == null) {
      metadata.setUid("uid-" + version);
      metadata.setGeneration(1L);
      metadata.setCreationTimestamp(clock.instant().toString());
    }
    objects.put(key(object), object);
    return object;
  }

  void remove(HasMetadata object) {
    version++;
    objects.remove(key(object));
    lastApplied.remove(key(object));
  }

  /** Starts a deletion, which {@link Controllers} completes. */
  void delete(HasMetadata object, DeletionPropagation propagation) {
    if (propagation == DeletionPropagation.ORPHAN) {
      dependents(object).forEach(dependent -> dependent.removeOwnerReference(object));
    }
    if (propagation == DeletionPropagation.FOREGROUND || object instanceof PersistentVolumeClaim) {
      object.getMetadata().setDeletionTimestamp(clock.instant().toString());
      put(object);
    } else {
      remove(object);
    }
  }

  List<HasMetadata> dependents(HasMetadata owner) {
    return objects.values().stream().filter(object -> object.hasOwnerReferenceFor(owner)).toList();
  }

  /** Applies a JSON merge patch. */
  HasMetadata merge(HasMetadata object, JsonNode patch) {
    return replace(object, tree -> mergeInto(tree, patch));
  }

  HasMetadata setStatus(HasMetadata object, JsonNode status) {
    long before = version;
    HasMetadata changed = replace(object, tree -> tree.set("status", status));
    statusWrites += object instanceof ProtocolResource ? version - before : 0;
    return changed;
  }

  /** A server-side apply of the operator, in which every list is atomic. */
  HasMetadata apply(Class<? extends HasMetadata> kind, String name, ObjectNode desired) {
    desired.remove("status");
    HasMetadata object =
        find(kind, name)
            .map(HasMetadata.class::cast)
            .orElseGet(() -> put(JSON.convertValue(desired, kind)));
    ObjectNode managed = desired.deepCopy().remove(List.of("apiVersion", "kind"));
    managed.withObject("/metadata").remove(List.of("name", "namespace"));
    JsonNode before = Objects.requireNonNullElse(lastApplied.put(key(object), managed), managed);
    return replace(
        object,
        tree -> {
          removeFrom(tree, before);
          mergeInto(tree, managed);
          tree.withObject("/metadata")
              .putArray("managedFields")
              .addObject()
              .put("manager", ObjectWriter.FIELD_MANAGER)
              .put("operation", "Apply")
              .set("fieldsV1", fields(managed));
        });
  }

  private HasMetadata replace(HasMetadata object, Consumer<ObjectNode> change) {
    ObjectNode before = JSON.convertValue(object, ObjectNode.class);
    ObjectNode after = before.deepCopy();
    change.accept(after);
    HasMetadata changed = JSON.convertValue(after, object.getClass());
    ObjectNode normalized = JSON.convertValue(changed, ObjectNode.class);
    if (!normalized.path("spec").equals(before.path("spec"))) {
      changed.getMetadata().setGeneration(object.getMetadata().getGeneration() + 1);
    }
    return normalized.equals(before) ? object : put(changed);
  }

  private static void mergeInto(ObjectNode target, JsonNode patch) {
    patch.forEachEntry((name, value) -> {
      if (value.isNull()) {
        target.remove(name);
      } else if (value.isObject()) {
        mergeInto(target.withObjectProperty(name), value);
      } else {
        target.set(name, value);
      }
    });
  }

  private static void removeFrom(ObjectNode target, JsonNode applied) {
    applied.forEachEntry((name, value) -> {
      if (target.get(name) instanceof ObjectNode nested) {
        removeFrom(nested, value);
      }
      if (!value.isObject() || target.path(name).isEmpty()) {
        target.remove(name);
      }
    });
  }

  private static ObjectNode fields(JsonNode applied) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    applied.forEachEntry((name, value) ->
        fields.set("f:" + name, name.matches("containers|env") ? byName(value) : fields(value)));
    return fields;
  }

  /** The SDK adds empty values to variables, and relies on these entries to remove them again. */
  private static ObjectNode byName(JsonNode list) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    list.forEach(item -> fields.set("k:{\"name\":" + item.get("name") + "}", fields(item)));
    return fields;
  }

  static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  static String key(HasMetadata object) {
    return object.getClass().getSimpleName() + "/" + name(object);
  }
}
