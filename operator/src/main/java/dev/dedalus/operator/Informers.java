package dev.dedalus.operator;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.OwnedKinds;
import dev.dedalus.operator.fetch.PodZones;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the informers for the operator's objects and maps each object to its protocol. */
final class Informers {
  private Informers() {}

  static List<EventSource<?, ProtocolResource>> with(
      List<EventSource<?, ProtocolResource>> more, EventSourceContext<ProtocolResource> context) {
    List<EventSource<?, ProtocolResource>> sources = new ArrayList<>(more);
    OwnedKinds.ALL.forEach(kind -> sources.add(informer(kind, context)));
    sources.add(informer(ConfigMap.class, context));
    sources.add(informer(PlanResource.class, context));
    sources.add(informer(CronJob.class, context));
    sources.add(informer(Job.class, context));
    // Claims have only the labels of their template, which cannot change.
    sources.add(informer(PersistentVolumeClaim.class, ObjectLabels.PROTOCOL, context));
    sources.add(slices(context));
    return sources;
  }

  /**
   * EndpointSlices inherit the labels of their Service. Only a change of zones or a new address is
   * an event.
   */
  private static InformerEventSource<EndpointSlice, ProtocolResource> slices(
      EventSourceContext<ProtocolResource> context) {
    return new InformerEventSource<>(
        configuration(EndpointSlice.class, ObjectLabels.SELECTOR)
            .withOnAddFilter(slice -> !addresses(slice).isEmpty())
            .withOnUpdateFilter((slice, before) ->
                !zones(slice).equals(zones(before))
                    || !addresses(before).containsAll(addresses(slice)))
            .withOnDeleteFilter((slice, _) -> !zones(slice).isEmpty())
            .build(),
        context);
  }

  private static Set<String> addresses(EndpointSlice slice) {
    return Stream.ofNullable(slice.getEndpoints())
        .flatMap(List::stream)
        .flatMap(endpoint -> endpoint.getAddresses().stream())
        .collect(Collectors.toSet());
  }

  private static Map<String, String> zones(EndpointSlice slice) {
    return PodZones.of(List.of(slice)).zones();
  }

  private static <T extends HasMetadata> InformerEventSource<T, ProtocolResource> informer(
      Class<T> kind, EventSourceContext<ProtocolResource> context) {
    return informer(kind, ObjectLabels.SELECTOR, context);
  }

  private static <T extends HasMetadata> InformerEventSource<T, ProtocolResource> informer(
      Class<T> kind, String selector, EventSourceContext<ProtocolResource> context) {
    return new InformerEventSource<>(configuration(kind, selector).build(), context);
  }

  private static <T extends HasMetadata> InformerEventSourceConfiguration.Builder<T> configuration(
      Class<T> kind, String selector) {
    return InformerEventSourceConfiguration.from(kind, ProtocolResource.class)
        .withName(kind.getSimpleName())
        .withLabelSelector(selector)
        .withNamespacesInheritedFromController()
        .withSecondaryToPrimaryMapper(Informers::protocol);
  }

  private static Set<ResourceID> protocol(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    String name = labels == null ? null : labels.get(ObjectLabels.PROTOCOL);
    return name == null
        ? Set.of()
        : Set.of(new ResourceID(name, object.getMetadata().getNamespace()));
  }
}
