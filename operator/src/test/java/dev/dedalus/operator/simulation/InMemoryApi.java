package dev.dedalus.operator.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.fetch.OwnedKinds;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.javaoperatorsdk.operator.api.config.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.IndexedResourceCache;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations;
import io.javaoperatorsdk.operator.processing.event.EventSourceRetriever;
import io.javaoperatorsdk.operator.processing.event.source.informer.ManagedInformerEventSource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the reconciler's client and informers from an {@link ObjectStore}, without a network. */
final class InMemoryApi {
  /** Other kinds are accepted and dropped. */
  private static final Map<String, Class<? extends HasMetadata>> KINDS =
      Stream.concat(
              OwnedKinds.ALL.stream(),
              Stream.<Class<? extends HasMetadata>>of(
                  ProtocolResource.class,
                  PlanResource.class,
                  ConfigMap.class,
                  Secret.class,
                  Pod.class,
                  PersistentVolumeClaim.class))
          .collect(Collectors.toMap(kind -> HasMetadata.getPlural(kind), kind -> kind));

  final KubernetesClient client;
  final Context<ProtocolResource> context;

  /** The number of writes after which the operator counts as crashed, and every write fails. */
  int writesLeft = Integer.MAX_VALUE;

  /** Protocols that the operator's informer lists, but that are not simulated. */
  final List<ProtocolResource> otherProtocols = new ArrayList<>();

  /** The events that the operator has written. */
  final List<Event> events = new ArrayList<>();

  private final ObjectStore store;
  private final Restrictions restrictions;

  @SuppressWarnings("unchecked") // a proxy has no type arguments
  InMemoryApi(ObjectStore store, Restrictions restrictions) {
    this.restrictions = restrictions;
    this.store = store;
    Config config = new ConfigBuilder(Config.empty()).withMasterUrl("http://localhost").build();
    client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withKubernetesSerialization(ObjectStore.JSON)
            .withHttpClientFactory(this::builder)
            .build();
    context =
        proxy(
            Context.class,
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "getClient" -> client;
                  case "getSecondaryResources" ->
                      new LinkedHashSet<>(store.list((Class<?>) arguments[0]));
                  case "getSecondaryResourcesAsStream" ->
                      store.list((Class<?>) arguments[0]).stream();
                  case "resourceOperations" -> new UncachedOperations();
                  case "getPrimaryCache" ->
                      proxy(
                          IndexedResourceCache.class,
                          (_, asked, _) ->
                              asked.getName().equals("list")
                                  ? Stream.concat(
                                      store.list(ProtocolResource.class).stream(),
                                      otherProtocols.stream())
                                  : true);
                  case "eventSourceRetriever" ->
                      proxy(EventSourceRetriever.class, (_, _, _) -> null);
                  case "getControllerConfiguration" ->
                      proxy(ControllerConfiguration.class, (_, _, _) -> ObjectWriter.FIELD_MANAGER);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private HttpClient.Builder builder() {
    return proxy(
        HttpClient.Builder.class,
        (self, method, _) -> method.getName().equals("build") ? http() : self);
  }

  private HttpClient http() {
    return proxy(
        HttpClient.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "newBuilder" -> builder();
              case "newHttpRequestBuilder" -> new StandardHttpRequest.Builder();
              case "sendAsync" ->
                  CompletableFuture.completedFuture(answer((StandardHttpRequest) arguments[0]));
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }

  private Response answer(StandardHttpRequest request) {
    String[] path = request.uri().getPath().replaceFirst(".*/namespaces/[^/]+/", "").split("/", -1);
    Class<? extends HasMetadata> kind = KINDS.get(path[0]);
    Optional<HasMetadata> found =
        kind == null || path.length == 1
            ? Optional.empty()
            : store.find(kind, path[1]).map(one -> one);
    String query = Objects.toString(request.uri().getQuery(), "");
    if (request.method().equals("GET")) {
      return Response.of(
          request, path.length > 1 ? found : Optional.of(Map.of("items", list(path[0], query))));
    }
    Optional<String> refusal = refusal(path[0], request);
    if (refusal.isPresent()) {
      Status status = new StatusBuilder().withCode(403).withMessage(refusal.get()).build();
      return new Response(request, 403, ObjectStore.JSON.asJson(status));
    }
    if (query.contains("dryRun")) {
      return new Response(request, 201, request.bodyString());
    }
    if (writesLeft-- <= 0) {
      throw new KubernetesClientException("the operator has crashed");
    }
    ObjectNode body = ObjectStore.JSON.unmarshal(request.bodyString(), ObjectNode.class);
    if (path[0].equals("events")) {
      events.add(ObjectStore.JSON.convertValue(body, Event.class));
    }
    if (kind == null) {
      return Response.of(request, Optional.of(body));
    }
    return Response.of(
        request,
        switch (request.method()) {
          case "DELETE" -> found.map(object -> delete(object, body));
          case "PATCH" -> {
            if (path.length > 2) {
              yield found.map(object -> store.setStatus(object, body.path("status")));
            }
            yield request.getContentType().contains("apply")
                ? Optional.of(store.apply(kind, path[1], body))
                : found.map(object -> store.merge(object, body));
          }
          default -> Optional.of(store.put(ObjectStore.JSON.convertValue(body, kind)));
        });
  }

  private List<?> list(String plural, String query) {
    if (plural.equals("events")) {
      return restrictions.failures.entrySet().stream()
          .filter(one -> query.matches(".*regarding.uid=" + one.getKey() + "(,.*)?"))
          .map(Map.Entry::getValue)
          .toList();
    }
    Class<? extends HasMetadata> kind = KINDS.get(plural);
    return kind == null
        ? List.of()
        : store.list(kind).stream()
            .filter(one ->
                !query.contains("metadata.name=") || query.endsWith("=" + ObjectStore.name(one)))
            .toList();
  }

  private Optional<String> refusal(String plural, StandardHttpRequest request) {
    if (plural.equals("pods") && request.method().equals("POST")) {
      return restrictions.refusal(ObjectStore.JSON.unmarshal(request.bodyString(), Pod.class));
    }
    if (!plural.equals("persistentvolumeclaims")) {
      return Optional.empty();
    }
    JsonNode patch = ObjectStore.JSON.unmarshal(request.bodyString(), ObjectNode.class);
    return Optional.ofNullable(patch.at("/spec/resources/requests/storage").textValue())
        .flatMap(size -> restrictions.refusal(new Quantity(size)));
  }

  private Object delete(HasMetadata object, JsonNode options) {
    store.delete(
        object,
        DeletionPropagation.valueOf(
            options.path("propagationPolicy").asText("Background").toUpperCase(Locale.ROOT)));
    return Map.of("apiVersion", "v1", "kind", "Status");
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private record Response(HttpRequest request, int code, String text)
      implements HttpResponse<byte[]> {
    static Response of(HttpRequest request, Optional<?> body) {
      return new Response(
          request, body.isPresent() ? 200 : 404, body.map(ObjectStore.JSON::asJson).orElse(""));
    }

    @Override
    public byte[] body() {
      return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public List<String> headers(String name) {
      return List.of();
    }

    @Override
    public Map<String, List<String>> headers() {
      return Map.of();
    }
  }

  private final class UncachedOperations extends ResourceOperations<ProtocolResource> {
    UncachedOperations() {
      super(InMemoryApi.this.context);
    }

    @Override
    public <R extends HasMetadata> R resourcePatch(R resource, UnaryOperator<R> request) {
      return request.apply(resource);
    }

    @Override
    public <R extends HasMetadata> R resourcePatch(
        R resource,
        UnaryOperator<R> request,
        ManagedInformerEventSource<R, ProtocolResource, ?> informer) {
      return request.apply(resource);
    }
  }
}
