package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.operator.apply.Applied;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.decide.PlanSelector;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.fetch.ClientExposure;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanStore;
import dev.dedalus.operator.plan.PlanningMetrics;
import dev.dedalus.operator.status.StatusBuilder;
import dev.dedalus.operator.status.StatusInputs;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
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

/**
 * One protocol, taken through the operator's real stages without an API server. Maps stand in for
 * the stored plans and objects, and plan searches run when the test says so.
 */
public final class InMemoryProtocol {
  private static final OperatorSettings SETTINGS =
      new OperatorSettings(
          Samples.IMAGE, "example/operator:1", Duration.ofMinutes(5), Samples.PLATFORM, false);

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

  /** Creates a protocol from a manifest. */
  public InMemoryProtocol(String manifest) {
    protocol = Samples.resource(manifest);
  }

  /** Replaces the spec with that of another manifest. */
  public void edit(String manifest) {
    protocol.setSpec(Samples.resource(manifest).getSpec());
    protocol.getMetadata().setGeneration(protocol.getMetadata().getGeneration() + 1);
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
            image, SETTINGS.operatorImage(), SETTINGS.planningBudget(), SETTINGS.platform(), false);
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
        ? valid.withThroughput(throughput)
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
    objects = DesiredObjects.of(store().blueprint(protocol, apply.plan().getSpec(), apply.spec()));
    objects.forEach(object -> object.getMetadata().setUid(ObjectKey.of(object).toString()));
    protocol.setStatus(status(apply));
    return apply;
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
    Fetched fetched = fetch();
    return StatusBuilder.of(
        StatusInputs.of(
            fetched,
            Samples.validated(fetched),
            action,
            Applied.NOTHING,
            fetched.ownSets(),
            ClientExposure.of(protocol.getMetadata().getName(), objects)),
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
