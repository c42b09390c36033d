package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The traffic of a service mesh that the protocol's NetworkPolicies must allow. */
public record Mesh(
    @JsonPropertyDescription(
            "The namespace of the mesh's control plane, such as `istio-system` or `linkerd`. The"
                + " protocol's pods may connect to every pod in it.")
        @Required
        @Pattern("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
        String namespace,
    @JsonPropertyDescription(
            "The ports through which the mesh tunnels traffic between pods, such as 15008 for"
                + " Istio's ambient mode or 4143 for Linkerd. Every source that may reach one of a"
                + " pod's ports may also reach these.")
        @Size(max = 8)
        List<Integer> tunnelPorts) {

  public Mesh {
    tunnelPorts = List.copyOf(tunnelPorts);
  }
}
