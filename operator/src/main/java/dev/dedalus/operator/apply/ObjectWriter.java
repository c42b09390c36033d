package dev.dedalus.operator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.Durability;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.fetch.Orphan;
import dev.dedalus.operator.fetch.Ownership;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.SSABasedGenericKubernetesResourceMatcher;
import io.javaoperatorsdk.operator.processing.event.source.informer.ManagedInformerEventSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Compares and writes a protocol's objects, for one reconcile. Every change of an object goes
 * through this class, except for statuses and events.
 */
public final class ObjectWriter {
  /** The operator's name in an object's managed fields. */
  public static final String FIELD_MANAGER = "dedalus-operator";

  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final PatchContext MERGE =
      new PatchContext.Builder()
          .withPatchType(PatchType.JSON_MERGE)
          .withFieldManager(FIELD_MANAGER)
          .build();

  private final Context<ProtocolResource> context;
  private final ProtocolResource protocol;
  private final List<String> written = new ArrayList<>();
  private boolean isProtocolConfirmed;

  /** Creates a writer that has written nothing yet. */
  public ObjectWriter(Context<ProtocolResource> context, ProtocolResource protocol) {
    this.context = context;
    this.protocol = protocol;
  }

  /** The objects that were created, changed or deleted so far, such as {@code Service/store}. */
  public List<String> written() {
    return List.copyOf(written);
  }

  /** Whether the protocol owns an object. */
  public boolean owns(HasMetadata actual) {
    return Ownership.of(actual, protocol) == Ownership.OWNED;
  }

  /** Returns why an existing object may be neither used nor changed; empty if it may. */
  public Optional<Applied.Held> refusal(HasMetadata actual) {
    ObjectKey key = ObjectKey.of(actual);
    return switch (Ownership.of(actual, protocol)) {
      case OWNED -> Optional.empty();
      case ORPHAN ->
          Optional.of(new Applied.Held(Reason.WaitingForCluster, key + " has no owner yet"));
      case LEFT_OVER ->
          Optional.of(
              new Applied.Held(
                  Reason.WaitingForCluster,
                  key
                      + " belongs to a deleted protocol of the same name and will be removed soon"));
      case FOREIGN ->
          Optional.of(
              new Applied.Held(
                  Reason.NameTaken,
                  key
                      + " already exists and does not belong to this protocol; rename or delete it"));
    };
  }

  /** Adds the hash by which {@link Fingerprint#isSame} recognizes an object. */
  public <T extends HasMetadata> T stamp(T desired) {
    return Fingerprint.stamp(desired, client().getKubernetesSerialization());
  }

  /** Whether an object has all desired fields, and none that the operator no longer sets. */
  boolean matches(HasMetadata actual, HasMetadata desired) {
    return SSABasedGenericKubernetesResourceMatcher.<HasMetadata>getInstance()
        .matches(actual, desired, context);
  }

  /** Whether a change leaves the pod template as it is, and so restarts no pod. */
  boolean keepsTemplate(StatefulSet actual, StatefulSet desired) {
    return new TemplateMatcher().matches(actual, desired, context);
  }

  private static final class TemplateMatcher
      extends SSABasedGenericKubernetesResourceMatcher<StatefulSet> {
    @Override
    protected boolean matches(
        Map<String, Object> managed,
        Map<String, Object> wanted,
        StatefulSet actual,
        StatefulSet desired,
        Context<?> context) {
      return Objects.equals(template(managed), template(wanted));
    }

    private static @Nullable Object template(Map<String, Object> set) {
      return set.get("spec") instanceof Map<?, ?> spec ? spec.get("template") : null;
    }
  }

  /** Describes each field to which another field manager applies a different value. */
  List<String> foreignFields(HasMetadata actual, HasMetadata desired) {
    KubernetesSerialization serialization = client().getKubernetesSerialization();
    return ForeignFields.of(
        actual.getMetadata().getManagedFields(),
        serialization.convertValue(actual, JsonNode.class),
        serialization.convertValue(desired, JsonNode.class));
  }

  /** Reads from the API server, because the informers see only the operator's labels. */
  public @Nullable HasMetadata read(HasMetadata desired) {
    return client().resource(desired).get();
  }

  /** Creates or updates an object with server-side apply, which also reverts manual changes. */
  public <T extends HasMetadata> T write(T desired) {
    UnaryOperator<T> apply =
        object ->
            client()
                .resource(object)
                .fieldManager(FIELD_MANAGER)
                .forceConflicts()
                .serverSideApply();
    return send(desired, apply);
  }

  /** An informer's cache receives the result at once, so the next reconcile sees this write. */
  private <T extends HasMetadata> T send(T object, UnaryOperator<T> request) {
    boolean isWatched = object.getMetadata().getLabels().containsKey(ObjectLabels.MANAGED_BY);
    return counted(
        isWatched
            ? context.resourceOperations().resourcePatch(object, request, informer(object))
            : request.apply(object));
  }

  /** Gives an orphan its owner. If the object has changed since it was read, it stays as it is. */
  public void adopt(Orphan orphan) {
    try {
      adopt(orphan.object(), orphan.owner());
    } catch (KubernetesClientException refusal) {
      if (refusal.getCode() != CONFLICT) {
        throw refusal;
      }
    }
  }

  /** Makes the protocol the owner of an object if that is its orphan, and returns the object. */
  public <T extends HasMetadata> T adoptIfOrphan(T actual) {
    return Ownership.of(actual, protocol) == Ownership.ORPHAN ? adopt(actual, protocol) : actual;
  }

  private <T extends HasMetadata> T adopt(T orphan, HasMetadata owner) {
    confirmProtocol();
    KubernetesSerialization serialization = client().getKubernetesSerialization();
    if (orphan instanceof Secret) {
      // The operator may update Secrets, but not patch them.
      T owned = serialization.clone(orphan);
      owned.getMetadata().setOwnerReferences(List.of(Owners.controller(owner)));
      return counted(client().resource(owned).update());
    }
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata =
        patch
            .putObject("metadata")
            .put("resourceVersion", orphan.getMetadata().getResourceVersion());
    metadata
        .putArray("ownerReferences")
        .add(serialization.convertValue(Owners.controller(owner), JsonNode.class));
    // Other controllers add immutable fields to a Service, which a later write must not remove.
    if (!(orphan instanceof Service)) {
      metadata.set(
          "managedFields",
          FieldTakeover.of(
              serialization.convertValue(
                  orphan.getMetadata().getManagedFields(), ArrayNode.class)));
    }
    return merge(orphan, patch);
  }

  /**
   * Fails if the protocol is being deleted. An orphaning deletion removes the owners before the
   * cache shows it. An object that was adopted then would be deleted with the protocol.
   */
  public void confirmProtocol() {
    isProtocolConfirmed =
        isProtocolConfirmed
            || Fetch.live(protocol, client())
                .filter(now ->
                    !now.isMarkedForDeletion()
                        && now.getMetadata().getUid().equals(protocol.getMetadata().getUid()))
                .isPresent();
    if (!isProtocolConfirmed) {
      throw new KubernetesClientException("the protocol is being deleted", NOT_FOUND, null);
    }
  }

  /** Creates a Secret, or replaces it unless it has changed since it was read. */
  public Secret replace(Secret secret) {
    Resource<Secret> resource = client().resource(secret);
    return counted(
        secret.getMetadata().getResourceVersion() == null ? resource.create() : resource.update());
  }

  /** Creates an object unless it exists. */
  public void createIfAbsent(HasMetadata object) {
    try {
      counted(client().resource(object).create());
    } catch (KubernetesClientException refusal) {
      if (refusal.getCode() != CONFLICT) {
        throw refusal;
      }
    }
  }

  /** Merges a value into the field at a path such as {@code spec, replicas}; null removes it. */
  public void patch(HasMetadata actual, @Nullable Object value, String... path) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    ObjectNode parent = root;
    for (int index = 0; index < path.length - 1; index++) {
      parent = parent.putObject(path[index]);
    }
    parent.set(
        path[path.length - 1],
        client().getKubernetesSerialization().convertValue(value, JsonNode.class));
    counted(client().resource(actual).patch(MERGE, root.toString()));
  }

  /** Sets an annotation that later writes of the whole object leave alone. */
  public void annotate(HasMetadata actual, String name, String value) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").put(name, value);
    var _ = merge(actual, patch);
  }

  /** Applies a merge patch, and returns the object as the next reconcile will see it. */
  <T extends HasMetadata> T merge(T actual, JsonNode patch) {
    return send(actual, object -> client().resource(object).patch(MERGE, patch.toString()));
  }

  /** Sets whether the deletion of a StatefulSet also deletes its claims. */
  public void setClaimRetention(StatefulSet set, Durability.WhenDeleted policy) {
    patch(set, policy.name(), "spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted");
  }

  /** Deletes an object after everything that it owns, so that no successor runs beside its pods. */
  public void delete(HasMetadata actual) {
    delete(actual, DeletionPropagation.FOREGROUND);
  }

  /** Deletes an object, with a policy for the objects that it owns. */
  public void delete(HasMetadata actual, DeletionPropagation propagation) {
    client().resource(actual).withPropagationPolicy(propagation).delete();
    counted(actual);
  }

  /** Deletes an object, and fails if it has changed since it was read. */
  public void deleteUnchanged(HasMetadata actual) {
    client()
        .resource(actual)
        .lockResourceVersion(actual.getMetadata().getResourceVersion())
        .delete();
    counted(actual);
  }

  /** Deletes an object unless it has changed since it was read. */
  void deleteIfUnchanged(HasMetadata actual) {
    try {
      deleteUnchanged(actual);
    } catch (KubernetesClientException refusal) {
      if (refusal.getCode() != CONFLICT) {
        throw refusal;
      }
    }
  }

  private <T extends HasMetadata> T counted(T object) {
    written.add(ObjectKey.of(object).toString());
    return object;
  }

  KubernetesClient client() {
    return context.getClient();
  }

  @SuppressWarnings("unchecked") // an informer of a class holds objects of that class
  private <T extends HasMetadata> ManagedInformerEventSource<T, ProtocolResource, ?> informer(
      T object) {
    return (ManagedInformerEventSource<T, ProtocolResource, ?>)
        context.eventSourceRetriever().getEventSourceFor((Class<T>) object.getClass());
  }
}
