package dev.dedalus.operator.fetch;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The zones in which a protocol's pods run. Kubernetes copies the zone of each host into the
 * EndpointSlices of the protocol's Services, so the operator needs no permission to read Nodes.
 *
 * @param running the names of the pods that have an address
 * @param zones the zone of each of those pods whose host has one
 */
public record PodZones(Set<String> running, Map<String, String> zones) {
  public PodZones {
    running = Set.copyOf(running);
    zones = Map.copyOf(zones);
  }

  /** Reads the zones from EndpointSlices. */
  public static PodZones of(Collection<EndpointSlice> slices) {
    Set<String> running = new HashSet<>();
    Map<String, String> zones = new HashMap<>();
    for (EndpointSlice slice : slices) {
      for (Endpoint endpoint :
          Objects.requireNonNullElse(slice.getEndpoints(), List.<Endpoint>of())) {
        String pod = endpoint.getTargetRef() == null ? null : endpoint.getTargetRef().getName();
        if (pod != null) {
          running.add(pod);
          if (endpoint.getZone() != null && !endpoint.getZone().isEmpty()) {
            zones.put(pod, endpoint.getZone());
          }
        }
      }
    }
    return new PodZones(running, zones);
  }
}
