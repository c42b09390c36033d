package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The spec of a {@code DedalusProtocol}. */
@JsonClassDescription(
    "The desired state of the protocol: its program, its goals, and the settings of its pods and"
        + " volumes.")
@ValidationRule(
    value =
        "!has(self.restore) || !has(self.durability) || !has(self.durability.mode) || "
            + "self.durability.mode != 'Ephemeral'",
    message = "restore needs durability.mode Log, because Ephemeral nodes always start empty")
@ValidationRule(
    value =
        "!has(self.goals) || !has(self.goals.autoscale) || !has(self.durability) || "
            + "!has(self.durability.mode) || self.durability.mode != 'Ephemeral'",
    message = "autoscale needs durability.mode Log, because scaling would discard Ephemeral state")
@ValidationRule(
    value =
        "!has(self.backup) || !has(self.durability) || !has(self.durability.mode) || "
            + "self.durability.mode != 'Ephemeral'",
    message = "backup needs durability.mode Log, because Ephemeral nodes have no durable state")
public record ProtocolSpec(
    @JsonPropertyDescription(
            "The Dedalus program to run. Set exactly one of `library`, `inline` and"
                + " `configMapRef`.")
        @Required
        ProgramSource program,
    @JsonPropertyDescription(
            "The values of the program's parameters, by name. An omitted parameter takes the"
                + " default that the program declares. A parameter without a default must be set"
                + " here. For a cryptographic key, write `{secretKeyRef: {name: SECRET, key: KEY}}`"
                + " in place of the value.")
        Map<String, JsonNode> parameters,
    @JsonPropertyDescription(
            "The expected mix and size of client requests. The planner uses the workload to"
                + " estimate costs. The workload does not restrict what clients may send.")
        Workload workload,
    @JsonPropertyDescription(
            "What the planner optimizes for: a pod budget, a CPU budget, a throughput, or"
                + " autoscaling. Without goals, the program runs unoptimized, with one pod for"
                + " each logical node. A change that leads to another plan starts a live"
                + " migration.")
        Goals goals,
    @JsonPropertyDescription(
            "How the operator makes and applies plans: approval, allowed rewrites, protection"
                + " against data loss, and image upgrades.")
        PlanPolicy plan,
    @JsonPropertyDescription(
            "The write-ahead log (WAL) and the volumes that hold the durable state.")
        Durability durability,
    @JsonPropertyDescription(
            "Initializes a new protocol from a backup. A Job fetches the backup from object storage, or you send it"
                + " with `kubectl dedalus restore`. The operator refuses to start on"
                + " retained volumes"
                + " that hold other data. A restore requires `spec.durability.mode: Log`.")
        @Nullable Restore restore,
    @JsonPropertyDescription(
            "Scheduled backups to S3-compatible object storage. They require"
                + " `spec.durability.mode: Log`. A change restarts no pod.")
        @Nullable ScheduledBackup backup,
    @JsonPropertyDescription(
            "How clients reach the protocol: their credentials, the Service, the routers and CORS.")
        Access access,
    // The next six have no default in the schema. The API server would add a default to every
    // resource, and an operator that predates the field would then reject the spec.
    @JsonPropertyDescription(
            "Mutual TLS between the pods. If omitted, it is enabled, with a CA that the operator"
                + " creates and renews.")
        @Nullable Tls tls,
    @JsonPropertyDescription("Extends the NetworkPolicies so that a service mesh can work.")
        @Nullable Mesh mesh,
    @JsonPropertyDescription(
            "Spreads the logical nodes of each component, and the routers, over availability"
                + " zones. If omitted, logical nodes prefer different zones. The operator applies"
                + " a change as a rolling update.")
        @Nullable Zones zones,
    @JsonPropertyDescription(
            "If true, logical nodes of one component may share a host, so that the protocol runs on"
                + " a cluster with a single host. The failure of a host can then stop the protocol"
                + " and lose its data, so use this only for trials. If omitted, each logical node"
                + " needs its own host. The operator applies a change as a rolling update.")
        @Nullable Boolean allowSharedHosts,
    @JsonPropertyDescription(
            "The level and the format of the logs of nodes and routers. The operator applies a"
                + " change as a rolling update.")
        @Nullable Logging logging,
    @JsonPropertyDescription(
            "Raises the budget beyond which a request to a replicated service fails. The operator"
                + " applies a change as a rolling update of the nodes.")
        @Nullable BudgetSettings requestBudget,
    @JsonPropertyDescription(
            "The settings of all pods, including routers. `spec.access.routers` and"
                + " `spec.components` take precedence over them. The operator applies a change as"
                + " a rolling update.")
        PodSettings pods,
    @JsonPropertyDescription(
            "Pod settings for individual components, by the component's name in the program. They"
                + " apply to all parts of the component, and the operator combines them with"
                + " `spec.pods`.")
        @Size(max = 64)
        Map<String, PodSettings> components,
    @JsonPropertyDescription(
            "If true, the operator stops changing the protocol, and the pods keep serving"
                + " requests. If a migration is in progress, the operator first returns the"
                + " protocol to service. It still applies `whenDeleted: Retain`, and keeps the"
                + " disruption budgets current.")
        @Default("false")
        boolean paused,
    @JsonPropertyDescription(
            "If true, the operator stops all pods and backups, and retains the volumes. It ignores"
                + " the rest of the spec until this field is false or omitted again. A protocol"
                + " that has state only in memory cannot hibernate. `spec.paused` takes"
                + " precedence.")
        @Nullable Boolean hibernated) {
  public ProtocolSpec {
    parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
    components = Collections.unmodifiableMap(new TreeMap<>(components));
  }

  /** Returns {@link #tls}, or the defaults if the spec omits it. */
  public Tls tlsOrDefault() {
    return tls == null ? Tls.DEFAULT : tls;
  }

  /** Returns the TLS of the client port; null if there is no CA to issue its certificate. */
  public @Nullable ClientTls clientTls() {
    return access.tls() == null && tlsOrDefault().secretPrefix() == null
        ? ClientTls.DEFAULT
        : access.tls();
  }

  /** Whether routers serve clients without TLS. */
  public boolean admitsPlaintext() {
    return Objects.requireNonNullElse(
        access.plaintext(), access.tls() == null && (access.admitsAnonymous() || mesh != null));
  }

  /** Whether logical nodes of one component may share a host. */
  public boolean mayShareHosts() {
    return Boolean.TRUE.equals(allowSharedHosts);
  }

  /** The expected mix of client requests. */
  public record Workload(
      @JsonPropertyDescription(
              "The request types that clients send, each listed once. If the list is empty, the"
                  + " planner assumes equal shares of all request types in the program.")
          List<RequestShare> requests,
      @Min(1)
          @Max(1_000_000)
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @JsonPropertyDescription(
              "The number of sessions that share the load evenly. If it is set, the planner"
                  + " may partition by client, which is faster for clients that pipeline. Omit it for"
                  + " single HTTP calls, which share one session for each router.")
          @Nullable Integer clients,
      @Min(1)
          @Max(1_000_000)
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @JsonPropertyDescription(
              "The number of requests that all clients together have in flight at peak load."
                  + " The planner then predicts the throughput at this load, and uses"
                  + " a pod budget only for a plan that is faster at it. If omitted,"
                  + " it assumes enough requests to saturate the plan.")
          @Nullable Integer concurrency,
      @JsonInclude(JsonInclude.Include.NON_NULL)
          @JsonPropertyDescription(
              "How most clients send requests: `Http` for one call each, `Batches` as the clients"
                  + " for Go and Python do, or `Binary` as the Java client does. The planner divides"
                  + " the pods between routers and nodes accordingly, and `dedalus bench` sends such"
                  + " load. Routers accept all three in any case. If omitted, the planner assumes"
                  + " `Http`, which costs most, or `Binary` if `clients` is set.")
          @Nullable WorkloadTransport transport,
      @JsonInclude(JsonInclude.Include.NON_EMPTY)
          @JsonPropertyDescription(
              "The values of the requests' fields, by the name of a field in all requests, or"
                  + " by `REQUEST.FIELD`. Set one of `values`, `unique` and `from` for each. The"
                  + " planner and `dedalus bench` generate requests accordingly.")
          @Size(max = 256)
          Map<String, WorkloadField> fields,
      @JsonInclude(JsonInclude.Include.NON_EMPTY)
          @JsonPropertyDescription(
              "The requests that precede the workload, in order, such as those that fill a"
                  + " table or subscribe to a topic. Only the planner's simulation and `dedalus bench`"
                  + " send them. If omitted, the program's tests determine them.")
          @Size(max = 16)
          List<SetupRequests> setup) {
    public Workload {
      fields = Collections.unmodifiableMap(new TreeMap<>(fields));
      setup = List.copyOf(setup);
      requests = List.copyOf(requests);
    }
  }

  /** The way in which clients send requests. */
  public enum WorkloadTransport {
    Http,
    Batches,
    Binary
  }
}
