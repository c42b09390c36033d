package dev.dedalus.crds.status;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Default;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The status of a protocol. A reader may be older or newer than the writer, so it ignores unknown
 * fields and treats missing fields as empty.
 */
@JsonClassDescription("The observed state of the protocol. Only the operator writes it.")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProtocolStatus(
    @JsonPropertyDescription(
            "The `metadata.generation` that this status describes. It is -1 until the operator"
                + " first processes the spec.")
        @Default("-1")
        @JsonInclude(JsonInclude.Include.ALWAYS)
        long observedGeneration,
    @JsonPropertyDescription(
            "The conditions of the protocol, one of each type. They follow the kstatus"
                + " conventions: `Reconciling` means in progress, `Stalled` means failed, and"
                + " otherwise `Ready` decides.")
        List<Condition> conditions,
    @JsonPropertyDescription(
            "The name of the DedalusPlan that is running. In a live migration, the change of this"
                + " field is the commit.")
        @Nullable String activePlan,
    @JsonPropertyDescription(
            "The name of a DedalusPlan that is not yet allowed to run, for example because it"
                + " needs approval.")
        @Nullable String proposedPlan,
    @JsonPropertyDescription(
            "The number of ready pods and the number of desired pods, including routers, such as"
                + " `7/8`.")
        @Nullable String pods,
    @JsonPropertyDescription(
            "The parts of the active plan. A part is a subset of a component's rules that runs in"
                + " its own pods.")
        List<ComponentStatus> components,
    @JsonPropertyDescription(
            "The throughput that the planner predicts for the active plan, in requests per second."
                + " It is an estimate, not a measurement.")
        @Nullable Double predictedThroughput,
    @JsonPropertyDescription(
            "The replies that depend on non-durable state. If a node restarts, such a reply may"
                + " never arrive, or a retry may get a different reply.")
        List<FragileAnswer> fragileAnswers,
    @JsonPropertyDescription(
            "The addresses at which clients inside the cluster reach the protocol, as `host:port`.")
        List<String> endpoints,
    @JsonPropertyDescription(
            "What the protocol is waiting for, as a message for people. The field is absent if the"
                + " protocol is not waiting.")
        @Nullable String waitingFor,
    @JsonPropertyDescription("The values that are in effect, including those that the spec omits.")
        @Nullable Effective effective,
    @JsonPropertyDescription(
            "The goals of the spec in short form for `kubectl get`, such as `20000/s`, `8 pods` or"
                + " `6-12 pods`.")
        @Nullable String goal,
    @JsonPropertyDescription(
            "The live migration that is in progress. The field is absent before the migration"
                + " starts, and after its commit or rollback.")
        @Nullable MigrationStatus migration,
    @JsonPropertyDescription(
            "The most recent plan change that discarded state, as allowed by `spec.plan.switch:"
                + " Recreate` or `spec.plan.discard`. The message gives the time and the lost"
                + " relations.")
        @Nullable String lastDataLoss,
    @JsonPropertyDescription(
            "The number of shards of the active plan. It is 1 unless the program declares `sharded"
                + " by`. It never falls while the protocol keeps its data.")
        @Nullable Integer shards,
    @JsonPropertyDescription("The state of the certificates, and what clients need to connect.")
        @Nullable TlsSummary tls,
    @JsonPropertyDescription(
            "The results of scheduled backups. The field is absent without `spec.backup`.")
        @Nullable BackupStatus backup,
    @JsonPropertyDescription(
            "The progress of a restore from object storage. The field is absent without"
                + " `spec.restore.source`.")
        @Nullable RestoreStatus restore,
    @JsonPropertyDescription("The latest cutover of a live migration, with its timeline.")
        @Nullable CutoverStatus cutover,
    @JsonPropertyDescription(
            "The prefix of the claims on which all nodes have started, such as `data-67128ecc1e`. It"
                + " keeps the protocol from starting empty if its volume record is deleted.")
        @Nullable String initializedVolumes,
    @JsonPropertyDescription(
            "The generation of the spec with which the protocol began to wait for an upgrade. No pod"
                + " restarts for the upgraded operator's sake while that generation is current.")
        @Nullable Long queuedGeneration,
    @JsonPropertyDescription(
            "The identity of the deployment, which its pods, volumes and backups record. It is the"
                + " UID of the protocol that first had the data.")
        @Nullable String deployment,
    @JsonPropertyDescription(
            "The permissions in `spec.plan` that a change has already used: `Recreate`, and entries"
                + " of `discard`. They have no effect until you remove them and add them again.")
        List<String> usedPermissions,
    @JsonPropertyDescription(
            "The Secret with the address and the credentials for clients, in the layout of Service"
                + " Binding.")
        @Nullable Binding binding) {

  /** Nothing was looked at yet. */
  public static final ProtocolStatus NONE =
      new ProtocolStatus(
          -1, List.of(), null, null, null, List.of(), null, List.of(), List.of(), null, null, null,
          null, null, null, null, null, null, null, null, null, null, List.of(), null);

  @SuppressWarnings("NullAway") // what a document leaves out is null
  public ProtocolStatus {
    conditions = conditions == null ? List.of() : List.copyOf(conditions);
    components = components == null ? List.of() : List.copyOf(components);
    fragileAnswers = fragileAnswers == null ? List.of() : List.copyOf(fragileAnswers);
    endpoints = endpoints == null ? List.of() : List.copyOf(endpoints);
    usedPermissions = usedPermissions == null ? List.of() : List.copyOf(usedPermissions);
  }

  /**
   * Returns the status that commits a change of plan.
   *
   * @param dataLoss describes the state that the change discards; null if it discards none
   */
  public ProtocolStatus committed(String plan, @Nullable String dataLoss) {
    Copy copy = new Copy();
    copy.activePlan = plan;
    copy.migration = null;
    copy.lastDataLoss = dataLoss == null ? lastDataLoss : dataLoss;
    return copy.build();
  }

  /** Returns a copy with the state of TLS, and with the conditions that include its own. */
  public ProtocolStatus withTls(@Nullable TlsSummary summary, List<Condition> all) {
    Copy copy = new Copy();
    copy.conditions = all;
    copy.tls = summary;
    return copy.build();
  }

  /** Returns a copy that names the Secret of the binding. */
  public ProtocolStatus withBinding(String secret) {
    Copy copy = new Copy();
    copy.binding = new Binding(secret);
    return copy.build();
  }

  /** Returns a copy with the state of backups and of the restore. */
  public ProtocolStatus withBackups(
      @Nullable BackupStatus scheduled, @Nullable RestoreStatus restored) {
    Copy copy = new Copy();
    copy.backup = scheduled;
    copy.restore = restored;
    return copy.build();
  }

  /** Returns a copy with another state of the migration. */
  public ProtocolStatus withMigration(MigrationStatus current) {
    Copy copy = new Copy();
    copy.migration = current;
    return copy.build();
  }

  /** Returns a copy with another state of the cutover. */
  public ProtocolStatus withCutover(CutoverStatus latest) {
    Copy copy = new Copy();
    copy.cutover = latest;
    return copy.build();
  }

  /** Returns a copy with other initialized volumes. */
  public ProtocolStatus withInitializedVolumes(@Nullable String name) {
    Copy copy = new Copy();
    copy.initializedVolumes = name;
    return copy.build();
  }

  /** Returns a copy with the state of an upgrade, and with the conditions that include its own. */
  public ProtocolStatus withUpgrade(@Nullable Long queued, List<Condition> all) {
    Copy copy = new Copy();
    copy.conditions = all;
    copy.queuedGeneration = queued;
    return copy.build();
  }

  /** Returns a copy with the identity of the deployment. */
  public ProtocolStatus withDeployment(String identity) {
    Copy copy = new Copy();
    copy.deployment = identity;
    return copy.build();
  }

  /** Returns a copy with other used permissions. */
  public ProtocolStatus withUsedPermissions(List<String> used) {
    Copy copy = new Copy();
    copy.usedPermissions = used;
    return copy.build();
  }

  /** Returns a copy with other conditions. */
  public ProtocolStatus withConditions(List<Condition> all) {
    return withTls(tls, all);
  }

  /** Returns a copy with another active plan and no migration in progress. */
  public ProtocolStatus withActivePlan(String plan) {
    return committed(plan, null);
  }

  /** Returns the condition {@code Ready}. A hibernated status omits it, which means false. */
  public Optional<Condition> readiness() {
    String ready = ConditionType.Ready.name();
    return conditions.stream()
        .filter(one -> one.type().equals(ready))
        .findFirst()
        .or(() ->
            trueCondition(ConditionType.Hibernated)
                .map(one ->
                    new Condition(
                        ready,
                        "False",
                        one.observedGeneration(),
                        one.lastTransitionTime(),
                        one.reason(),
                        one.message())));
  }

  /** Returns the condition {@code Hibernated}, which is present until the pods are ready again. */
  public Optional<Condition> hibernation() {
    return conditions.stream()
        .filter(one -> one.type().equals(ConditionType.Hibernated.name()))
        .findFirst();
  }

  /** Returns a condition, whatever its status. */
  public Optional<Condition> condition(ConditionType type) {
    return conditions.stream().filter(one -> one.type().equals(type.name())).findFirst();
  }

  /** A condition; empty unless it is {@code True}. */
  public Optional<Condition> trueCondition(ConditionType type) {
    return conditions.stream()
        .filter(one -> one.type().equals(type.name()) && one.isTrue())
        .findFirst();
  }

  /** A reference to the Secret for clients. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Binding(@JsonPropertyDescription("The name of the Secret.") String name) {}

  /** A part of the active plan. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ComponentStatus(
      @JsonPropertyDescription("The name of the part.") String name,
      @JsonPropertyDescription("The program's component to which the part belongs.")
          String component,
      @JsonPropertyDescription("The number of logical nodes of the component.") int instances,
      @JsonPropertyDescription(
              "The number of partitions of this part in each logical node. The part has"
                  + " `instances` times `partitions` pods.")
          int partitions,
      @JsonPropertyDescription("The number of the part's pods that are ready.") int ready,
      @JsonPropertyDescription(
              "The partition key: for each relation, the columns that determine the partition of a"
                  + " fact.")
          Map<String, List<String>> key,
      @JsonPropertyDescription(
              "Whether the part's nodes have a write-ahead log (WAL) and recover their durable"
                  + " state after a restart.")
          boolean durable) {
    @SuppressWarnings("NullAway") // what a document leaves out is null
    public ComponentStatus {
      key = key == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(key));
    }
  }

  /** The values in effect, including those that the spec omits. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Effective(
      @JsonPropertyDescription(
              "The values of all of the program's parameters by name, including defaults.")
          Map<String, JsonNode> parameters,
      @JsonPropertyDescription(
              "The share of each request type that the planner assumes, by the request's name.")
          Map<String, Double> workload,
      @JsonPropertyDescription(
              "The number of routers of the active plan, or `spec.access.routers.min` if no plan"
                  + " is active yet.")
          int routers,
      @JsonPropertyDescription(
              "The autoscaler's current throughput target, in predicted requests per second. The"
                  + " field is absent until the autoscaler has chosen a target.")
          @Nullable Double throughput,
      @JsonPropertyDescription(
              "The largest number of shards that the autoscaler allows in the plan for its current"
                  + " target.")
          @Nullable Integer shardsMax,
      @JsonPropertyDescription(
              "The smallest number of routers with which the plan for the autoscaler's current"
                  + " target starts.")
          @Nullable Integer routersMin,
      @JsonPropertyDescription(
              "The number of routers over which the autoscaler spreads the idempotency keys. The"
                  + " field is absent unless such keys have saturated a router.")
          @Nullable Integer homeRouters,
      @JsonPropertyDescription(
              "The cost factors that the autoscaler has measured at saturation, in addition to"
                  + " `spec.plan.costFactors`. They only relate the components and the routers to"
                  + " each other. A change of the program, the workload or the costs discards them.")
          @Nullable Map<String, Double> costFactors,
      @JsonPropertyDescription("The revision of the library that the active plan runs.")
          @Nullable Integer libraryRevision,
      @JsonPropertyDescription(
              "The newer revision of the library to which the protocol has yet to migrate. The"
                  + " condition `UpToDate` says what the migration is waiting for.")
          @Nullable Integer availableLibraryRevision) {
    @SuppressWarnings("NullAway") // what a document leaves out is null
    public Effective {
      parameters =
          parameters == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(parameters));
      workload = workload == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(workload));
    }
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    List<Condition> conditions = conditions();
    @Nullable String activePlan = activePlan();
    @Nullable MigrationStatus migration = migration();
    @Nullable String lastDataLoss = lastDataLoss();
    @Nullable TlsSummary tls = tls();
    @Nullable BackupStatus backup = backup();
    @Nullable RestoreStatus restore = restore();
    @Nullable CutoverStatus cutover = cutover();
    @Nullable String initializedVolumes = initializedVolumes();
    @Nullable Long queuedGeneration = queuedGeneration();
    @Nullable String deployment = deployment();
    List<String> usedPermissions = usedPermissions();
    @Nullable Binding binding = binding();

    ProtocolStatus build() {
      return new ProtocolStatus(
          observedGeneration,
          conditions,
          activePlan,
          proposedPlan,
          pods,
          components,
          predictedThroughput,
          fragileAnswers,
          endpoints,
          waitingFor,
          effective,
          goal,
          migration,
          lastDataLoss,
          shards,
          tls,
          backup,
          restore,
          cutover,
          initializedVolumes,
          queuedGeneration,
          deployment,
          usedPermissions,
          binding);
    }
  }
}
