package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** An entry of {@code spec.access.rules}, which allows some callers to send some requests. */
public record AccessRule(
    @JsonPropertyDescription(
            "Callers that send a ServiceAccount token, each as `NAMESPACE/NAME`, or as"
                + " `NAMESPACE/*` for all ServiceAccounts of a namespace.")
        @Size(max = 64)
        List<@Size(max = 317) String> serviceAccounts,
    @JsonPropertyDescription(
            "Callers that present a client certificate, by its exact name: its first URI, or else"
                + " its first DNS name, or else its common name.")
        @Size(max = 64)
        List<@Size(max = 253) String> certificateNames,
    @JsonPropertyDescription(
            "The names of the requests that these callers may send. The entry `*` allows all.")
        @Required
        @Size(max = 64)
        List<@Size(max = 253) String> requests) {

  public AccessRule {
    serviceAccounts = List.copyOf(serviceAccounts);
    certificateNames = List.copyOf(certificateNames);
    requests = List.copyOf(requests);
  }
}
