package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How clients reach the protocol. */
public record Access(
    @JsonPropertyDescription("The Service through which clients reach the routers, on port 8080.")
        Service service,
    @JsonPropertyDescription(
            "The sources that may connect to the routers, in the form of a NetworkPolicy's `from`."
                + " If omitted, every source may connect, even under a default-deny policy. An"
                + " empty list admits no source, so that only your own NetworkPolicies admit"
                + " clients. A change restarts no pod. The cluster's network plugin must enforce"
                + " NetworkPolicy.")
        @Size(max = 64)
        @Nullable List<ClientSource> from,
    @JsonPropertyDescription(
            "Serves TLS on the client port, which then refuses plaintext. The empty object `{}`"
                + " uses a certificate from the protocol's CA. Adding or removing the field"
                + " restarts the routers.")
        @Nullable ClientTls tls,
    @JsonPropertyDescription(
            "The callers and the requests that each may send. Rules only allow, and they add up."
                + " An empty list denies every caller. If omitted, routers do not authenticate"
                + " callers. Adding or removing the field restarts the routers, and a change of its"
                + " entries does not.")
        @Size(max = RULES_MAX)
        @Nullable List<AccessRule> rules,
    @JsonPropertyDescription(
            "The audience that ServiceAccount tokens must have. The default is"
                + " `dedalus:NAMESPACE/NAME`. Do not use the audience of the API server or of"
                + " another service, because the routers could then reuse the tokens there.")
        @Nullable
        @Pattern("[!-~]{1,253}")
        String audience,
    @JsonPropertyDescription(
            "The number of routers and the settings of their pods. A router forwards client"
                + " requests to the nodes and has no durable state.")
        Routers routers,
    @JsonPropertyDescription(
            "The origins whose web pages may send requests to the routers (CORS), such as"
                + " `https://app.example.com`. The single entry `*` allows every origin. The list"
                + " restricts only browsers.")
        @Size(max = 32)
        List<@Size(max = 253) @Pattern(ORIGIN) String> allowedOrigins) {
  /** What an origin is. */
  static final String ORIGIN = "\\*|https?://[^/\\s,]+";

  public Access {
    from = from == null ? null : List.copyOf(from);
    rules = rules == null ? null : List.copyOf(rules);
    allowedOrigins = List.copyOf(allowedOrigins);
  }

  /** Returns whether the spec lets every pod of the cluster send requests. */
  public boolean admitsEverySource() {
    return rules == null
        && (from == null || from.stream().anyMatch(ClientSource::selectsEverything));
  }

  /** The maximum number of access rules. */
  public static final int RULES_MAX = 64;

  /** The most routers of a protocol. */
  public static final int ROUTERS_MAX = 100;

  /** The Service in front of the routers. */
  public record Service(
      @JsonPropertyDescription(
              "The type of the Service: `ClusterIP`, `NodePort` or `LoadBalancer`. Without"
                  + " `spec.access.tls` and `spec.access.rules`, expose the Service only to a"
                  + " trusted network.")
          @Default("ClusterIP")
          ServiceType type,
      @JsonPropertyDescription(
              "Annotations to add to the Service, for example to configure a load balancer.")
          Map<String, String> annotations,
      @JsonPropertyDescription(
              "How long the old routers stay in the Service after the commit of a live migration, and"
                  + " forward requests. Set it to the time that your load balancer needs to register"
                  + " new pods. If omitted, they stop at once. A change restarts no pod.")
          @Min(0)
          @Max(3_600)
          @Nullable Integer handoverSeconds) {
    public Service {
      annotations = Map.copyOf(annotations);
    }
  }

  /** The Service's type. */
  public enum ServiceType {
    ClusterIP,
    NodePort,
    LoadBalancer
  }

  /**
   * The number of routers and the settings of their pods.
   *
   * <p>The validation rule also runs on this object's default, whose fields have no defaults yet.
   */
  @ValidationRule(
      value = "!has(self.min) || !has(self.max) || self.max >= self.min",
      message = "max must be at least min: raise max")
  public record Routers(
      @JsonPropertyDescription("The minimum number of routers.")
          @Default("1")
          @Min(1)
          @Max(ROUTERS_MAX)
          int min,
      @JsonPropertyDescription(
              "The maximum number of routers. It must be at least `min`. The planner chooses a"
                  + " number between the two.")
          @Default("4")
          @Min(1)
          @Max(ROUTERS_MAX)
          int max,
      @JsonPropertyDescription(
              "The CPU and memory of each router. These values take precedence over"
                  + " `spec.pods.resources`.")
          PodSettings.Resources resources,
      @JsonPropertyDescription(
              "Metadata and scheduling settings of the router pods. The operator combines them"
                  + " with `spec.pods.podTemplate`.")
          PodSettings.PodTemplate podTemplate) {

    /** How their pods look. */
    public PodSettings pods() {
      return new PodSettings(resources, podTemplate);
    }
  }
}
