package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An entry of {@code spec.access.from}. It has the form and meaning of a NetworkPolicy peer. */
public record ClientSource(
    @JsonPropertyDescription(
            "Selects pods by label. Without `namespaceSelector`, it selects pods in the protocol's"
                + " namespace. The empty selector `{}` selects all pods.")
        @Nullable Selector podSelector,
    @JsonPropertyDescription(
            "Selects namespaces by label, such as `kubernetes.io/metadata.name: shop`. Without"
                + " `podSelector`, it admits all of their pods. The empty selector `{}` selects"
                + " all namespaces.")
        @Nullable Selector namespaceSelector,
    @JsonPropertyDescription(
            "Selects a range of IP addresses, for clients outside the cluster. An entry with"
                + " `ipBlock` cannot have a selector.")
        @Nullable IpBlock ipBlock) {

  /** All pods of the protocol's namespace. */
  static final ClientSource OWN_NAMESPACE =
      new ClientSource(new Selector(Map.of(), List.of()), null, null);

  /** A Kubernetes label selector. */
  public record Selector(
      @JsonPropertyDescription("The labels that an object must have, with these values.")
          Map<String, String> matchLabels,
      @JsonPropertyDescription("Further requirements. An object must meet all of them.")
          @Size(max = 32)
          List<Requirement> matchExpressions) {

    public Selector {
      matchLabels = Collections.unmodifiableMap(new TreeMap<>(matchLabels));
      matchExpressions = List.copyOf(matchExpressions);
    }
  }

  /** A requirement of a label selector. */
  public record Requirement(
      @JsonPropertyDescription("The key of the label.") @Required String key,
      @JsonPropertyDescription("The comparison: `In`, `NotIn`, `Exists` or `DoesNotExist`.")
          @Required
          Operator operator,
      @JsonPropertyDescription(
              "The values to compare with. `In` and `NotIn` need at least one, and the other"
                  + " operators take none.")
          List<String> values) {

    public Requirement {
      values = List.copyOf(values);
    }
  }

  /** How a label is compared. */
  public enum Operator {
    In,
    NotIn,
    Exists,
    DoesNotExist
  }

  /** A range of IP addresses. */
  public record IpBlock(
      @JsonPropertyDescription("The range in CIDR notation, such as `192.0.2.0/24`.") @Required
          String cidr,
      @JsonPropertyDescription("Smaller ranges within `cidr` that are not admitted.")
          @Size(max = 32)
          List<String> except) {

    public IpBlock {
      except = List.copyOf(except);
    }
  }
}
