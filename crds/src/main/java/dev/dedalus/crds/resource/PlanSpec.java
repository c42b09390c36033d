package dev.dedalus.crds.resource;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.dedalus.crds.status.FragileAnswer;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The spec of a {@code DedalusPlan}. */
@JsonClassDescription(
    "A summary of the plan, and its approval. The operator writes every field except `approved`.")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.plan == oldSelf.plan && self.protocol == oldSelf.protocol",
    message = "a plan is immutable: change the DedalusProtocol to get a new plan")
@ValidationRule(
    value = "!(has(oldSelf.approved) && oldSelf.approved) || (has(self.approved) && self.approved)",
    message = "an approval cannot be withdrawn: change or pause the DedalusProtocol")
public record PlanSpec(
    @JsonPropertyDescription(
            "The name of the DedalusProtocol to which the plan belongs. This field is immutable.")
        @Required
        @Size(max = 63)
        String protocol,
    @JsonPropertyDescription(
            "The plan as the planner made it. The operator builds the protocol's Kubernetes"
                + " objects from it. This field is immutable.")
        @Required
        PlanContent plan,
    @JsonPropertyDescription(
            "The values that the operator changes in place while the plan runs. They override the"
                + " corresponding values in `spec.plan`.")
        @Nullable Sizing sizing,
    @JsonPropertyDescription(
            "The ID of the live migration that transfers state to this plan, as 12 hexadecimal"
                + " digits. A plan that replaces another without a migration and starts on new"
                + " volumes has an ID that begins with `new`. Otherwise the field is absent.")
        @Nullable
        @Size(max = 12)
        String move,
    @JsonPropertyDescription(
            "Whether a user has approved the plan. Approval matters with `spec.plan.approval:"
                + " Manual`, and for a change of rules that could make replicas diverge."
                + " Set this field with `kubectl dedalus approve`."
                + " Only a plan in the state `Proposed` can be approved, and an approval cannot be"
                + " withdrawn.")
        @Nullable Boolean approved) {

  /** The prefix of {@link #move} for a plan that starts on new, empty volumes. */
  public static final String RECREATED = "new";

  /** Whether a value of {@link #move} identifies a live migration. */
  public static boolean isMigration(@Nullable String move) {
    return move != null && !move.startsWith(RECREATED);
  }

  /** Whether the plan's nodes receive their initial state from the nodes of another plan. */
  public boolean wasMigrated() {
    return isMigration(move);
  }

  /** The plan as it is to run now. */
  public PlanContent current() {
    return sizing == null ? plan : plan.withSizing(sizing);
  }

  /** Whether a person allowed it. */
  public boolean hasApproval() {
    return Boolean.TRUE.equals(approved);
  }

  /** The summary of a plan, from which the operator builds Kubernetes objects. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PlanContent(
      @JsonPropertyDescription(
              "The hash that identifies the plan, as 32 hexadecimal digits. Two plans with the"
                  + " same hash behave identically.")
          @Required
          @Size(max = 64)
          String hash,
      @JsonPropertyDescription(
              "The hash of the plan without its routers. Two plans with the same value run the"
                  + " same nodes.")
          @Nullable
          @Size(max = 64)
          String nodesHash,
      @JsonPropertyDescription(
              "The hash of the program, its parameters and its durability mode. Two plans with the"
                  + " same value have compatible durable state. The field is absent in plans from"
                  + " earlier versions of the operator.")
          @Nullable
          @Size(max = 64)
          String program,
      @JsonPropertyDescription(
              "The durable relations of the program. The operator compares them between plans to"
                  + " detect a change that would lose data. The field is absent in plans from"
                  + " earlier versions of the operator.")
          @Nullable
          @Size(max = 2000)
          List<KeptRelation> kept,
      @JsonPropertyDescription(
              "How the plan divides keys into shards. The field is absent if the plan has one"
                  + " shard.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable PlannedSharding sharding,
      @JsonPropertyDescription(
              "The container image of the nodes and routers, unless `spec.sizing.nodeImage`"
                  + " overrides it.")
          @Required
          @Size(max = 1024)
          String nodeImage,
      @JsonPropertyDescription(
              "The parts of the plan. A part is a subset of a component's rules that runs in its"
                  + " own pods.")
          @Size(max = 1000)
          List<PlannedPart> components,
      @JsonPropertyDescription("The number of routers with which the plan starts.") int routers,
      @JsonPropertyDescription(
              "The predicted CPU time of each router, in microseconds per request to the protocol.")
          double routerLoadMicrosPerRequest,
      @JsonPropertyDescription(
              "The connections that the pods may open to each other. The operator derives"
                  + " NetworkPolicies from them.")
          @Size(max = 20000)
          List<PlannedChannel> channels,
      @JsonPropertyDescription("The rewrites that the planner applied, in order.") @Size(max = 1000)
          List<String> steps,
      @JsonPropertyDescription(
              "Rewrites that would have improved the plan but could not be applied, each with the"
                  + " reason.")
          @Size(max = 100)
          List<String> wouldHelp,
      @JsonPropertyDescription("The planner's predictions for the plan.") Predicted predicted,
      @JsonPropertyDescription(
              "The replies that depend on non-durable state. If a node restarts, such a reply may"
                  + " never arrive, or a retry may get a different reply.")
          @Size(max = 1000)
          List<FragileAnswer> fragileAnswers,
      @JsonPropertyDescription(
              "The changes to Kubernetes objects that applying the plan causes, compared with the"
                  + " objects that existed when the plan was made.")
          PlannedObjects objects,
      @JsonPropertyDescription(
              "The result of the independent check of every rewrite in the plan. It is unrelated"
                  + " to TLS certificates.")
          @Size(max = 256)
          String certificate,
      @JsonPropertyDescription(
              "Whether a pod name that is too long loses the end of the protocol's name instead of"
                  + " the part's name. The field is absent in plans with library revision 1 or 2,"
                  + " whose pods and volumes keep their names.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable Boolean keepsPartNames,
      @JsonPropertyDescription(
              "What a change of the program must know about the replicas. The field is absent in"
                  + " plans from earlier versions of the operator.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable PlannedReplication replication,
      @JsonPropertyDescription(
              "The version of the defaults for pods with which the plan was made. The operator ignores it,"
                  + " and gives all pods the current defaults.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable Integer podDefaults,
      @JsonPropertyDescription(
              "The predicted CPU use of a pod at the autoscaler's target, in cores, by the name of its"
                  + " part or `router`. It determines the default CPU requests. The field is absent"
                  + " unless the autoscaler asked for the plan.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable Map<String, Double> targetCores,
      @JsonPropertyDescription(
              "The Secrets that the nodes mount for the program's parameters, each as `SECRET/KEY`."
                  + " The field is absent if there are none.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Nullable List<String> secrets,
      @JsonPropertyDescription(
              "The transport of the clients for which the plan was made. The field is absent for"
                  + " `Binary`, which then also applies to the next plan if the spec states no transport.")
          @JsonInclude(JsonInclude.Include.NON_NULL)
          @Size(max = 16)
          @Nullable String transport) {
    /** The value of {@link #podDefaults} in new plans. */
    public static final int POD_DEFAULTS_LATEST = 2;

    @SuppressWarnings("NullAway") // what a document leaves out is null
    public PlanContent {
      fragileAnswers = fragileAnswers == null ? List.of() : List.copyOf(fragileAnswers);
    }

    /** The same plan with what it is to do once it runs. */
    public PlanContent withObjects(PlannedObjects others) {
      Copy copy = new Copy();
      copy.objects = others;
      return copy.build();
    }

    /** Returns the same plan with {@link #keepsPartNames} set. */
    public PlanContent withPartNames() {
      Copy copy = new Copy();
      copy.keepsPartNames = true;
      return copy.build();
    }

    /** Returns the same plan with its {@link #targetCores} at a throughput. */
    public PlanContent withTarget(double perSecond) {
      Map<String, Double> cores = new TreeMap<>(Sizing.of(this).loadMicrosPerRequest());
      cores.put(PlannedChannel.ROUTER, routerLoadMicrosPerRequest);
      cores.replaceAll((_, micros) -> Math.rint(micros * perSecond / 1e3) / 1e3);
      Copy copy = new Copy();
      copy.targetCores = cores;
      return copy.build();
    }

    private PlanContent withSizing(Sizing sizing) {
      Copy copy = new Copy();
      copy.nodeImage = sizing.nodeImage() == null ? nodeImage : sizing.nodeImage();
      Map<String, Double> loads = sizing.loadMicrosPerRequest();
      copy.components =
          components.stream()
              .map(part ->
                  part.withLoad(loads.getOrDefault(part.name(), part.loadMicrosPerRequest())))
              .toList();
      copy.routers = sizing.routers();
      copy.routerLoadMicrosPerRequest = sizing.routerLoadMicrosPerRequest();
      copy.predicted = sizing.predicted();
      copy.transport = sizing.transport();
      return copy.build();
    }

    /** The components that a copy can change. The others come from this record. */
    private final class Copy {
      String nodeImage = nodeImage();
      List<PlannedPart> components = components();
      int routers = routers();
      double routerLoadMicrosPerRequest = routerLoadMicrosPerRequest();
      Predicted predicted = predicted();
      PlannedObjects objects = objects();
      @Nullable Boolean keepsPartNames = keepsPartNames();
      @Nullable Map<String, Double> targetCores = targetCores();
      @Nullable String transport = transport();

      PlanContent build() {
        return new PlanContent(
            hash,
            nodesHash,
            program,
            kept,
            sharding,
            nodeImage,
            components,
            routers,
            routerLoadMicrosPerRequest,
            channels,
            steps,
            wouldHelp,
            predicted,
            fragileAnswers,
            objects,
            certificate,
            keepsPartNames,
            replication,
            podDefaults,
            targetCores,
            secrets,
            transport);
      }
    }
  }

  /** A durable relation. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record KeptRelation(
      @JsonPropertyDescription("The name of the relation, as `component.relation`.")
          @Size(max = 512)
          String name,
      @JsonPropertyDescription(
              "The relation's columns, key, `keep` clause and former name. A migration retains the"
                  + " rows if the new program only renames the relation or adds columns with"
                  + " defaults. For a table of a service, it also describes `init`, expiry and `converts`.")
          @Size(max = 262_144)
          String declaration) {}

  /** The values that change in place while a plan runs. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Sizing(
      @JsonPropertyDescription("The current number of routers. It is at least `spec.plan.routers`.")
          int routers,
      @JsonPropertyDescription(
              "The currently predicted CPU time of each router, in microseconds per request to the"
                  + " protocol.")
          double routerLoadMicrosPerRequest,
      @JsonPropertyDescription(
              "The currently predicted CPU time of the busiest node of each part, by the part's"
                  + " name, in microseconds per request to the protocol.")
          Map<String, Double> loadMicrosPerRequest,
      @JsonPropertyDescription("The planner's predictions for the current routers and workload.")
          Predicted predicted,
      @JsonPropertyDescription(
              "The current container image of the nodes and routers. If absent,"
                  + " `spec.plan.nodeImage` applies.")
          @Nullable
          @Size(max = 1024)
          String nodeImage,
      @JsonPropertyDescription(
              "The transport of the clients for which the plan is currently sized. The field is"
                  + " absent for `Binary`.")
          @Nullable
          @Size(max = 16)
          String transport) {
    @SuppressWarnings("NullAway") // what a document leaves out is null
    public Sizing {
      loadMicrosPerRequest =
          loadMicrosPerRequest == null
              ? Map.of()
              : Collections.unmodifiableMap(new TreeMap<>(loadMicrosPerRequest));
    }

    /** That of a plan. */
    public static Sizing of(PlanContent plan) {
      Map<String, Double> loads = new TreeMap<>();
      plan.components().forEach(part -> loads.put(part.name(), part.loadMicrosPerRequest()));
      return new Sizing(
          plan.routers(),
          plan.routerLoadMicrosPerRequest(),
          loads,
          plan.predicted(),
          plan.nodeImage(),
          plan.transport());
    }

    /** The same with another image. */
    public Sizing withNodeImage(String image) {
      return new Sizing(
          routers, routerLoadMicrosPerRequest, loadMicrosPerRequest, predicted, image, transport);
    }
  }

  /** A part of a component. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record PlannedPart(
      @JsonPropertyDescription("The name of the part.") @Size(max = 256) String name,
      @JsonPropertyDescription("The program's component to which the part belongs.")
          @Size(max = 256)
          String component,
      @JsonPropertyDescription("The number of logical nodes of the component.") int instances,
      @JsonPropertyDescription("The number of partitions of this part in each logical node.")
          int partitions,
      @JsonPropertyDescription(
              "The number of the component's logical nodes that may be down at the same time, as"
                  + " the program declares it.")
          int survives,
      @JsonPropertyDescription(
              "The partition key: for each relation, the columns that determine the partition of a"
                  + " fact.")
          Map<String, List<String>> key,
      @JsonPropertyDescription(
              "The durable relations of the part. Their rows survive a restart only if `logs` is"
                  + " true.")
          @Size(max = 1000)
          List<String> keeps,
      @JsonPropertyDescription(
              "The predicted CPU time of the part's busiest node, in microseconds per request to"
                  + " the protocol.")
          double loadMicrosPerRequest,
      @JsonPropertyDescription(
              "The relation with which the program reports that a node is ready. If absent, a node"
                  + " is ready as soon as it runs.")
          @Nullable
          @Size(max = 256)
          String ready,
      @JsonPropertyDescription(
              "Whether the part's nodes have a write-ahead log (WAL) on a volume. If absent, they"
                  + " have none.")
          @Nullable Boolean logs,
      @JsonPropertyDescription(
              "The non-durable relations that a restarted node recovers from its peers. Their rows"
                  + " can be lost if more than `survives` logical nodes are down.")
          @Nullable
          @Size(max = 1000)
          List<String> remembers) {
    /** Whether its nodes have volumes. */
    public boolean hasLogs() {
      return Boolean.TRUE.equals(logs);
    }

    PlannedPart withLoad(double micros) {
      return new PlannedPart(
          name,
          component,
          instances,
          partitions,
          survives,
          key,
          keeps,
          micros,
          ready,
          logs,
          remembers);
    }
  }

  /** A connection that pods may open. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PlannedChannel(
      @JsonPropertyDescription("The part that opens the connection, or `router` for the routers.")
          @Size(max = 256)
          String from,
      @JsonPropertyDescription("The part that accepts the connection, or `router` for the routers.")
          @Size(max = 256)
          String to) {
    /** Stands for all routers. */
    public static final String ROUTER = "router";
  }

  /** The planner's predictions for a plan. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Predicted(
      @JsonPropertyDescription(
              "The predicted throughput, in requests per second. It is an estimate, not a"
                  + " measurement.")
          double throughputPerSecond,
      @JsonPropertyDescription("The bottleneck: the part whose nodes saturate first, or `router`.")
          @Size(max = 256)
          String busiest,
      @JsonPropertyDescription(
              "The number of network hops that the rewrites add to the path of a request, compared"
                  + " with the unoptimized program.")
          int addedHops,
      @JsonPropertyDescription("The number of pods, including routers.") int pods) {}

  /** The changes to Kubernetes objects that applying a plan causes. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PlannedObjects(
      @JsonPropertyDescription("The objects that the operator creates, each as `Kind/name`.")
          @Size(max = 20000)
          List<String> create,
      @JsonPropertyDescription("The objects that the operator updates, each as `Kind/name`.")
          @Size(max = 20000)
          List<String> change,
      @JsonPropertyDescription("The objects that the operator deletes, each as `Kind/name`.")
          @Size(max = 20000)
          List<String> delete) {}
}
