package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.decide.PlanSelector;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.RouterResize;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.plan.PlanningMetrics;
import dev.dedalus.operator.poll.MetricsSample;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.scale.ScaledSpec;
import dev.dedalus.operator.status.GoalCondition;
import dev.dedalus.operator.status.StatusBuilder;
import dev.dedalus.operator.status.StatusInputs;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One protocol, taken through the operator's real stages without an API server. Maps stand in for
 * the stored plans and objects, and plan searches run when the test says so.
 */
public final class InMemoryProtocol {
  private static final OperatorSettings SETTINGS =
      new OperatorSettings(
          Samples.IMAGE, "example/operator:1", Duration.ofMinutes(5), Samples.PLATFORM, false, 2);

  private final Map<String, PlanResource> plans = new TreeMap<>();
  private final Map<String, ConfigMap> configMaps = new TreeMap<>();
  private final Deque<Runnable> searches = new ArrayDeque<>();
  private final AsyncPlanner planner =
      new AsyncPlanner(
          searches::add, SETTINGS.planningBudget(), new PlanningMetrics(new SimpleMeterRegistry()));
  private OperatorSettings settings = SETTINGS;
  private final ProtocolResource protocol;
  private List<HasMetadata> objects = List.of();
  private double throughput;
  private List<Pod> pods = List.of();

  /** The plan, routers and generation of the objects that {@link #reconcile} has built. */
  private String built = "";

  private @Nullable Validated validatedSpec;

  /** Creates a protocol from a manifest. */
  public InMemoryProtocol(String manifest) {
    protocol = Samples.resource(manifest);
  }

  /** Replaces the spec with that of another manifest. */
  public void edit(String manifest) {
    protocol.setSpec(Samples.resource(manifest).getSpec());
    protocol.getMetadata().setGeneration(protocol.getMetadata().getGeneration() + 1);
    validatedSpec = null;
  }

  /** Validates and decides, without running a search that this starts. */
  public ReconcileAction decideOnce() {
    Fetched fetched = fetch();
    return new PlanSelector(planner, PlanCache::plan, store(), settings, 1)
        .select(fetched, validate(fetched));
  }

  /** Changes the operator's node image, as an upgrade of its chart would. */
  public void setNodeImage(String image) {
    settings =
        new OperatorSettings(
            image,
            SETTINGS.operatorImage(),
            SETTINGS.planningBudget(),
            SETTINGS.platform(),
            false,
            2);
  }

  private PlanStore store() {
    return new PlanStore(this::write, name -> Optional.ofNullable(configMaps.get(name)), settings);
  }

  /** Sets the throughput that the autoscaler has chosen. */
  public void scaleTo(double perSecond) {
    throughput = perSecond;
  }

  private Validated validate(Fetched fetched) {
    Validated validated = Samples.validated(fetched);
    return validated instanceof Validated.Valid valid
        ? valid.withTarget(new ScalingTarget(throughput, 0, 0))
        : validated;
  }

  /** Validates, plans and decides. */
  public ReconcileAction decide() {
    ReconcileAction action = decideOnce();
    while (!searches.isEmpty()) {
      searches.remove().run();
      action = decideOnce();
    }
    return action;
  }

  /** Builds the objects of the spec's plan and makes it the active plan. No pod is ready yet. */
  public ReconcileAction.Apply deploy() {
    ReconcileAction action = decide();
    ReconcileAction.Apply apply =
        assertInstanceOf(ReconcileAction.Apply.class, action, action.verdict()::toString);
    build(apply);
    protocol.setStatus(status(apply));
    return apply;
  }

  private void build(ReconcileAction.Apply apply) {
    objects = DesiredObjects.of(store().blueprint(protocol, apply.plan().getSpec(), apply.spec()));
    objects.forEach(object -> object.getMetadata().setUid(ObjectKey.of(object).toString()));
  }

  /** Reconciles until nothing is left to do. Searches, migrations and pod starts take no time. */
  public void reconcile(Autoscaler autoscaler, Optional<MetricsSample> sample, Instant now) {
    Fetched fetched = fetch();
    validatedSpec = Objects.requireNonNullElseGet(validatedSpec, () -> Samples.validated(fetched));
    ScaledSpec scaled = autoscaler.decide(validatedSpec, fetched, sample);
    ReconcileAction selected =
        new PlanSelector(planner, PlanCache::plan, store(), settings, 1)
            .select(fetched, scaled.validated());
    ReconcileAction action = RouterResize.apply(selected, scaled.routers(), fetched, store());
    boolean hasStarted = action instanceof ReconcileAction.Apply apply && start(apply);
    protocol.setStatus(
        GoalCondition.add(
            status(action, scaled.validated()), protocol.getStatus(), scaled.goal(), now));

    if (action instanceof ReconcileAction.Migrate migrate) {
      protocol.setStatus(protocol.getStatus().withActivePlan(migrate.to().getMetadata().getName()));
    } else if (!searches.isEmpty()) {
      searches.remove().run();
    } else if (!hasStarted) {
      return;
    }
    reconcile(autoscaler, Optional.empty(), now);
  }

  /** Builds ready pods, unless they exist, and returns whether it has. */
  private boolean start(ReconcileAction.Apply apply) {
    String wanted =
        apply.plan().getMetadata().getName()
            + "/"
            + apply.plan().getSpec().current().routers()
            + "/"
            + protocol.getMetadata().getGeneration();
    if (wanted.equals(built)) {
      return false;
    }
    built = wanted;
    build(apply);
    makeReady();
    pods =
        fetch().ownSets().stream()
            .flatMap(set ->
                IntStream.range(0, set.getSpec().getReplicas()).mapToObj(index -> pod(set, index)))
            .toList();
    return true;
  }

  private static Pod pod(StatefulSet set, int ordinal) {
    PodTemplateSpec template = set.getSpec().getTemplate();
    String name = set.getMetadata().getName() + "-" + ordinal;
    return new PodBuilder()
        .withNewMetadataLike(template.getMetadata())
        .withName(name)
        .withUid(name + "/" + template.hashCode())
        .withOwnerReferences(Owners.controller(set))
        .endMetadata()
        .withSpec(template.getSpec())
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  /** The pods after {@link #reconcile}. A pod's UID changes with its template. */
  public List<Pod> pods() {
    return pods;
  }

  /** Commits the change that the spec asks for, which must recreate the pods, and deploys it. */
  public ReconcileAction.Apply recreate() {
    PlanResource target = assertInstanceOf(ReconcileAction.Recreate.class, decide()).to();
    protocol.setStatus(protocol.getStatus().withActivePlan(target.getMetadata().getName()));
    return deploy();
  }

  /** Commits the live migration that the spec asks for, and deploys its target. */
  public ReconcileAction.Apply migrate() {
    ReconcileAction action = decide();
    PlanResource target =
        assertInstanceOf(ReconcileAction.Migrate.class, action, action.verdict()::toString).to();
    protocol.setStatus(protocol.getStatus().withActivePlan(target.getMetadata().getName()));
    return deploy();
  }

  /** Reports all pods as ready, as the StatefulSet controller would. */
  public void makeReady() {
    for (StatefulSet set : fetch().ownSets()) {
      set.setStatus(
          new StatefulSetStatusBuilder()
              .withObservedGeneration(1L)
              .withReadyReplicas(set.getSpec().getReplicas())
              .build());
    }
  }

  /** Deletes the ConfigMap with the full plan, as a user could. */
  public void deleteConfigMap(String plan) {
    configMaps.remove(plan);
  }

  /** Approves a plan, as {@code kubectl dedalus approve} would. */
  public void approve(String name) {
    PlanResource plan = Objects.requireNonNull(plans.get(name));
    PlanSpec spec = plan.getSpec();
    plan.setSpec(new PlanSpec(spec.protocol(), spec.plan(), spec.sizing(), spec.move(), true));
  }

  /** The status after an action that wrote nothing. */
  public ProtocolStatus status(ReconcileAction action) {
    return status(action, Samples.validated(fetch()));
  }

  private ProtocolStatus status(ReconcileAction action, Validated validated) {
    Fetched fetched = fetch();
    return StatusBuilder.of(
        StatusInputs.of(
            fetched,
            validated,
            action,
            Applied.NOTHING,
            fetched.ownSets(),
            ClientExposure.of(protocol.getMetadata().getName(), objects, null)),
        Instant.EPOCH);
  }

  /** The current state, as the fetch stage would return it. */
  public Fetched fetch() {
    return new Fetched(
        protocol,
        new ProgramText.InSpec(),
        objects,
        List.copyOf(plans.values()),
        List.copyOf(configMaps.keySet()),
        List.of());
  }

  private <T extends HasMetadata> T write(T object) {
    if (object instanceof PlanResource plan) {
      plans.put(plan.getMetadata().getName(), plan);
    } else {
      configMaps.put(object.getMetadata().getName(), (ConfigMap) object);
    }
    return object;
  }
}
