package dev.dedalus.operator.plan;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedObjects;
import dev.dedalus.crds.resource.PlanSpec.Predicted;
import dev.dedalus.crds.resource.PlanSpec.Sizing;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.DesiredObjects;
import dev.dedalus.operator.build.InitialState;
import dev.dedalus.operator.build.ObjectKey;
import dev.dedalus.operator.build.ObjectNames;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.build.PlanConfigMap;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.plan.Prediction;
import dev.dedalus.value.Sha256;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores each plan as a {@code DedalusPlan} for people and a ConfigMap with the full plan for its
 * nodes.
 */
public final class PlanStore {
  private static final int MIGRATION_ID_BYTES = 6;
  private static final int PART_NAMES_REVISION = 3;
  private static final double MICROS_PER_SECOND = 1e6;

  private final Writer writer;
  private final Function<String, Optional<ConfigMap>> configMaps;
  private final OperatorSettings settings;

  /** Writes objects to the API server, or collects them as {@link PlanDrafts}. */
  @FunctionalInterface
  public interface Writer {
    /** Creates or updates an object and returns it as stored. */
    <T extends HasMetadata> T write(T desired);
  }

  /**
   * Creates a store for one reconcile.
   *
   * @param configMaps finds a plan's ConfigMap, also one that the writer has just received
   */
  public PlanStore(
      Writer writer, Function<String, Optional<ConfigMap>> configMaps, OperatorSettings settings) {
    this.writer = writer;
    this.configMaps = configMaps;
    this.settings = settings;
  }

  /** Stores a plan, or notes that an already stored plan also results from these inputs. */
  public PlanResource record(Fetched fetched, Validated.Valid valid, PlanOutcome.Made made) {
    PlanContent content =
        fetched
            .plan(name(fetched, made.content().hash()))
            .map(plan -> plan.getSpec().plan())
            .orElseGet(() -> withObjects(fetched, valid.spec(), named(valid, made.content())));
    PlanResource plan = resize(fetched, valid, content, Sizing.of(made.content()));
    ensureConfigMap(fetched, valid, plan, made);
    return plan;
  }

  /**
   * The naming depends on the library revision, because volumes without a record are found by the
   * names that the spec of their revision leads to.
   */
  private static PlanContent named(Validated.Valid valid, PlanContent content) {
    int revision = valid.source().revision().number();
    return revision >= PART_NAMES_REVISION ? content.withPartNames() : content;
  }

  /** Writes the ConfigMap of a stored plan if it is missing. */
  public void ensureConfigMap(
      Fetched fetched, Validated.Valid valid, PlanResource plan, PlanOutcome.Made made) {
    if (!fetched.hasConfigMap(plan)) {
      Blueprint blueprint = blueprint(fetched.protocol(), plan.getSpec(), valid.spec());
      writer.write(PlanConfigMap.of(blueprint, Owners.controller(plan), made.packed()));
    }
  }

  /**
   * Stores the inputs and the in-place sizing of a plan if they have changed. Only the active plan
   * can have another node image than the operator's, until its upgrade.
   */
  public PlanResource resize(
      Fetched fetched, Validated.Valid valid, PlanContent content, Sizing wanted) {
    Optional<PlanResource> recorded = fetched.plan(name(fetched, content.hash()));
    Sizing sizing =
        wanted.withNodeImage(
            fetched
                .activePlan()
                .filter(active -> active.getSpec().plan().hash().equals(content.hash()))
                .map(active -> active.getSpec().current().nodeImage())
                .orElse(settings.nodeImage()));
    return recorded
        .filter(one -> hasInputs(one, valid.inputsHash()))
        .filter(one -> Sizing.of(one.getSpec().current()).equals(sizing))
        .orElseGet(() ->
            writer.write(
                PlanObject.of(
                    blueprint(
                        fetched.protocol(),
                        content,
                        valid.spec(),
                        recorded.map(one -> one.getSpec().move()).orElse(null)),
                    sizing,
                    valid.inputsHash())));
  }

  /** Stores the operator's node image for a plan. */
  public PlanResource withOperatorImage(Fetched fetched, ProtocolSpec spec, PlanResource plan) {
    PlanSpec stored = plan.getSpec();
    return writer.write(
        PlanObject.of(
            blueprint(fetched.protocol(), stored.plan(), spec, stored.move()),
            Sizing.of(stored.current()).withNodeImage(settings.nodeImage()),
            PlanObject.inputs(plan)));
  }

  /** Stores another number of routers for a plan, and predicts that they share the same work. */
  public PlanResource withRouters(
      Fetched fetched, ProtocolSpec spec, PlanResource plan, int routers) {
    Sizing now = Sizing.of(plan.getSpec().current());
    double routerMicros = now.routerLoadMicrosPerRequest() * now.routers() / routers;
    Map.Entry<String, Double> busiest =
        Stream.concat(
                now.loadMicrosPerRequest().entrySet().stream(),
                Stream.of(Map.entry(Prediction.ROUTER, routerMicros)))
            .max(Map.Entry.comparingByValue())
            .orElseThrow();
    Predicted predicted =
        new Predicted(
            busiest.getValue() > 0 ? Math.rint(MICROS_PER_SECOND / busiest.getValue()) : 0,
            busiest.getValue() > 0 ? busiest.getKey() : now.predicted().busiest(),
            now.predicted().addedHops(),
            now.predicted().pods() + routers - now.routers());
    return writer.write(
        PlanObject.of(
            blueprint(fetched.protocol(), plan.getSpec().plan(), spec, plan.getSpec().move()),
            new Sizing(
                routers,
                routerMicros,
                now.loadMicrosPerRequest(),
                predicted,
                now.nodeImage(),
                now.transport()),
            PlanObject.inputs(plan)));
  }

  /** Whether a plan was last made from inputs with this hash. */
  public static boolean hasInputs(PlanResource plan, String inputs) {
    return inputs.equals(PlanObject.inputs(plan));
  }

  /** The name under which a plan with this hash is stored. */
  private static String name(Fetched fetched, String hash) {
    String active = fetched.protocol().getStatus().activePlan();
    if (active != null
        && fetched
            .plan(active)
            .filter(plan -> plan.getSpec().plan().hash().equals(hash))
            .isPresent()) {
      return active;
    }
    return new ObjectNames(fetched.protocol().getMetadata().getName()).plan(hash);
  }

  /**
   * The id of a migration. It differs each time the running plan has become active, because that
   * creates StatefulSets with new UIDs.
   */
  private static String migrationId(Fetched fetched, PlanResource running, String hash) {
    return Sha256.hex(firstUid(fetched.setsOf(running)) + "/" + hash, MIGRATION_ID_BYTES);
  }

  private static String firstUid(List<StatefulSet> sets) {
    return sets.stream()
        .min(Comparator.comparing(set -> set.getMetadata().getName()))
        .map(set -> set.getMetadata().getUid())
        .orElse("");
  }

  /** Stores a copy of the wanted plan under its own name, as the target of a migration. */
  public PlanResource recordMigrationTarget(
      Fetched fetched, Validated.Valid valid, PlanResource running, PlanResource wanted) {
    PlanResource target =
        recordCopy(
            fetched, valid, wanted, migrationId(fetched, running, wanted.getSpec().plan().hash()));
    PlanSpec spec = target.getSpec();
    if (spec.current().nodeImage().equals(settings.nodeImage())) {
      return target;
    }
    // An earlier operator has stored the target. Its nodes serve no client yet, so they may
    // restart.
    return withOperatorImage(fetched, valid.spec(), target);
  }

  /**
   * Stores a copy of the wanted plan whose volumes no earlier plan has used. The id depends on the
   * UID of a current StatefulSet, so it differs each time that the pods are replaced.
   */
  public PlanResource recordOnNewVolumes(
      Fetched fetched, Validated.Valid valid, PlanResource wanted) {
    ProtocolResource protocol = fetched.protocol();
    String origin =
        String.join(
            "/",
            protocol.getMetadata().getUid(),
            String.valueOf(protocol.getMetadata().getGeneration()),
            String.valueOf(protocol.getStatus().activePlan()),
            firstUid(fetched.ownSets()),
            wanted.getSpec().plan().hash());
    String digits = Sha256.hex(origin, MIGRATION_ID_BYTES);
    return recordCopy(
        fetched, valid, wanted, PlanSpec.RECREATED + digits.substring(PlanSpec.RECREATED.length()));
  }

  private PlanResource recordCopy(
      Fetched fetched, Validated.Valid valid, PlanResource wanted, String move) {
    PlanContent content = wanted.getSpec().plan();
    Blueprint blueprint = blueprint(fetched.protocol(), content, valid.spec(), move);
    PlanResource next =
        fetched
            .plan(blueprint.planName())
            .filter(plan -> move.equals(plan.getSpec().move()))
            .orElseGet(() ->
                writer.write(
                    PlanObject.of(
                        blueprint, Sizing.of(wanted.getSpec().current()), valid.inputsHash())));
    if (!fetched.hasConfigMap(next)) {
      writer.write(PlanConfigMap.of(blueprint, Owners.controller(next), packed(wanted)));
    }
    return next;
  }

  /** Returns the full plan from its ConfigMap, which must exist. */
  public String packed(PlanResource plan) {
    ConfigMap whole = configMaps.apply(plan.getMetadata().getName()).orElseThrow();
    return Objects.requireNonNull(whole.getBinaryData().get(PlanResource.WHOLE_PLAN));
  }

  /** Records that all nodes of a migrated plan have received their initial state. */
  public void recordStateTransferred(Fetched fetched, PlanResource plan, Blueprint blueprint) {
    ConfigMap record = InitialState.record(blueprint, Owners.controller(plan));
    if (!fetched.planConfigMaps().contains(record.getMetadata().getName())) {
      writer.write(record);
    }
  }

  /** What the objects of a protocol are made from. */
  public Blueprint blueprint(ProtocolResource protocol, PlanSpec plan, ProtocolSpec spec) {
    return blueprint(protocol, plan.current(), spec, plan.move());
  }

  private Blueprint blueprint(
      ProtocolResource protocol, PlanContent plan, ProtocolSpec spec, @Nullable String move) {
    return new Blueprint(
        protocol.getMetadata().getNamespace(),
        protocol.getMetadata().getName(),
        Owners.controller(protocol),
        plan,
        spec,
        settings.platform(),
        move);
  }

  private PlanContent withObjects(Fetched fetched, ProtocolSpec spec, PlanContent content) {
    Map<ObjectKey, Boolean> now = new LinkedHashMap<>();
    fetched.objects().forEach(object -> now.put(ObjectKey.of(object), true));
    List<String> create = new ArrayList<>();
    List<String> change = new ArrayList<>();
    for (HasMetadata object :
        DesiredObjects.of(blueprint(fetched.protocol(), content, spec, null))) {
      ObjectKey key = ObjectKey.of(object);
      (now.remove(key) == null ? create : change).add(key.toString());
    }
    return content.withObjects(
        new PlannedObjects(
            create, change, now.keySet().stream().map(ObjectKey::toString).toList()));
  }
}
