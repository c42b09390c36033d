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
                + " If omitted, the pods of the protocol's namespace may connect. An"
                + " empty list admits no source, so that only your own NetworkPolicies admit"
                + " clients. A change restarts no pod. The cluster's network plugin must enforce"
                + " NetworkPolicy.")
        @Size(max = 64)
        @Nullable List<ClientSource> from,
    @JsonPropertyDescription(
            "The certificate of the client port, and the CAs of client certificates. If omitted, the"
                + " protocol's CA issues the certificate.")
        @Nullable ClientTls tls,
    @JsonPropertyDescription(
            "If true, every client that can connect may read and change the data, without"
                + " credentials. The binding still works, so clients can move to it one by one. A"
                + " change restarts no pod.")
        @Nullable Boolean anonymous,
    @JsonPropertyDescription(
            "If true, routers also serve clients without TLS, such as a proxy that terminates it."
                + " If omitted, they do so only with `anonymous` or `spec.mesh`, and only if `tls`"
                + " is omitted too. A change restarts no pod.")
        @Nullable Boolean plaintext,
    @JsonPropertyDescription(
            "The rotation of the token in the Secret `NAME-app`, which allows every request.")
        @Nullable Token token,
    @JsonPropertyDescription(
            "The callers and the requests that each may send. Rules only allow, and they add up."
                + " An empty list denies every caller. Rules replace the token of the binding. A"
                + " change restarts no pod.")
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

  /** Returns whether routers serve clients without credentials. */
  public boolean admitsAnonymous() {
    return Boolean.TRUE.equals(anonymous);
  }

  /** Returns {@link #from}, or the pods of the protocol's namespace if the spec omits it. */
  public List<ClientSource> fromOrDefault() {
    return from == null ? List.of(ClientSource.OWN_NAMESPACE) : from;
  }

  /** Returns {@link #token}, or the defaults if the spec omits it. */
  public Token tokenOrDefault() {
    return token == null ? new Token(0, Token.GRACE_PERIOD) : token;
  }

  /** The maximum number of access rules. */
  public static final int RULES_MAX = 64;

  /** The most routers of a protocol. */
  public static final int ROUTERS_MAX = 100;

  /** The rotation of the binding's token. */
  public record Token(
      @JsonPropertyDescription(
              "Raise this number to replace the token. The binding gets the new token once the"
                  + " routers accept it.")
          @Default("0")
          @Min(0)
          int revision,
      @JsonPropertyDescription(
              "How long routers accept the previous token after the binding has the new one."
                  + " Clients must read the binding again within this time. After a leak, set `0s`.")
          @Default(Token.GRACE_PERIOD)
          @Pattern(Tls.DURATION)
          String gracePeriod) {
    static final String GRACE_PERIOD = "1h";
  }

  /** The Service in front of the routers. */
  public record Service(
      @JsonPropertyDescription(
              "The type of the Service: `ClusterIP`, `NodePort` or `LoadBalancer`. The last two"
                  + " require `spec.access.from`.")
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
