package dev.dedalus.operator;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.encoding.Json;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.decide.ReconcileAction;
import dev.dedalus.operator.decide.Verdict;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.operator.validate.Validation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the spec from which the active plan's objects are built. A spec takes effect as a whole:
 * while the plan that it asks for has failed, is refused or awaits approval, the settings of the
 * last accepted spec stay in force, except for {@link CurrentAccess}. An annotation of the plan
 * stores them.
 *
 * <p>The active plan is still applied, so its objects are repaired, it wakes from a hibernation,
 * and it can get another image. A plan that waits only because of the autoscaler or a new library
 * revision holds back no setting, because the user has not asked for it.
 *
 * @param action the selected action, with the spec in force
 * @param isEarlier whether that spec is an earlier one
 * @param settings the JSON of that spec; empty if it is not known
 */
record SettingsInForce(
    ReconcileAction action, ProtocolSpec spec, boolean isEarlier, Optional<ObjectNode> settings) {
  static final String ANNOTATION = "dedalus.dev/settings";

  /** Half of what Kubernetes allows for all annotations of an object. */
  static final int BYTES_MAX = 128 << 10;

  /** The fields from which no object is built. They always have the values of the current spec. */
  private static final List<String> UNRECORDED =
      List.of("program", "parameters", "workload", "plan", "paused", "hibernated");

  /** The fields that a migration applies only to its new pods. */
  private static final List<String> OF_NEW_PODS =
      List.of(
          "goals", "pods", "components", "zones", "allowSharedHosts", "logging", "requestBudget");

  static SettingsInForce of(Observation observed, Validated validated, ReconcileAction selected) {
    ProtocolResource protocol = observed.protocol();
    Optional<ProtocolSpec> usable = validated.usableSpec();
    if (usable.isEmpty()) {
      return new SettingsInForce(
          selected, Validation.specOrDefaults(protocol), false, Optional.empty());
    }
    ObjectNode current = ((ObjectNode) protocol.getSpec()).deepCopy().without(UNRECORDED);
    // A plan of an earlier release has no record, and already runs with the current settings.
    Optional<String> recorded =
        observed
            .volumes()
            .activePlan(observed.fetched())
            .filter(plan -> validated instanceof Validated.Valid valid && !valid.isSpecOf(plan))
            .flatMap(SettingsInForce::annotation);
    if (!(selected instanceof ReconcileAction.Apply apply)
        || apply.verdict() instanceof Verdict.Running
        || recorded.isEmpty()) {
      return new SettingsInForce(selected, usable.get(), false, Optional.of(current));
    }

    List<String> requests = ((Validated.Valid) validated).program().requests();
    Optional<ObjectNode> earlier =
        parse(recorded.get()).map(settings -> CurrentAccess.applyTo(settings, current, requests));
    Optional<ProtocolSpec> spec = earlier.flatMap(settings -> specWith(settings, protocol));
    if (spec.isEmpty()) {
      ReconcileAction hold = new ReconcileAction.Hold(apply.verdict(), apply.plan());
      return new SettingsInForce(hold, usable.get(), true, Optional.empty());
    }
    Verdict verdict = withNote(apply.verdict(), note(earlier.get(), current));
    return new SettingsInForce(
        new ReconcileAction.Apply(verdict, apply.plan(), spec.get()), spec.get(), true, earlier);
  }

  /** Stores the settings with the plans that an action runs. It precedes any change of a pod. */
  void record(ReconcileAction executed, ObjectWriter writer) {
    if (settings.isEmpty()) {
      return;
    }
    switch (executed) {
      case ReconcileAction.Apply apply -> store(apply.plan(), settings.get(), writer);
      case ReconcileAction.Recreate recreate -> store(recreate.to(), settings.get(), writer);
      case ReconcileAction.Migrate migrate -> {
        store(migrate.to(), settings.get(), writer);
        // If the migration is abandoned, the access rules that it has applied must stay.
        annotation(migrate.from())
            .flatMap(SettingsInForce::parse)
            .ifPresent(old -> {
              ObjectNode mixed = settings.get().deepCopy().without(OF_NEW_PODS);
              store(migrate.from(), mixed.setAll(old.retain(OF_NEW_PODS)), writer);
            });
      }
      case ReconcileAction.Wait _, ReconcileAction.Hold _, ReconcileAction.Commit _ -> {}
    }
  }

  /** Oversized settings are stored as unknown, so that a spec that is refused later holds. */
  private static void store(PlanResource plan, ObjectNode settings, ObjectWriter writer) {
    String json = settings.toString();
    String text = json.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX ? "unknown" : json;
    if (annotation(plan).filter(text::equals).isEmpty()) {
      writer.annotate(plan, ANNOTATION, text);
    }
  }

  private static Optional<String> annotation(PlanResource plan) {
    return Optional.ofNullable(plan.getMetadata().getAnnotations()).map(all -> all.get(ANNOTATION));
  }

  private static Optional<ObjectNode> parse(String text) {
    try {
      return Json.MAPPER.readTree(text) instanceof ObjectNode object
          ? Optional.of(object)
          : Optional.empty();
    } catch (JsonProcessingException unknown) {
      return Optional.empty();
    }
  }

  private static Optional<ProtocolSpec> specWith(ObjectNode settings, ProtocolResource protocol) {
    ObjectNode spec = ((ObjectNode) protocol.getSpec()).deepCopy().retain(UNRECORDED);
    spec.setAll(settings.deepCopy());
    // The answer to a loss of data cannot wait for another plan.
    ObjectNode durability = spec.withObjectProperty("durability").without("acceptDataLoss");
    JsonNode accepted = protocol.getSpec().at("/durability/acceptDataLoss");
    if (accepted.isArray()) {
      durability.set("acceptDataLoss", accepted);
    }
    ProtocolResource earlier = new ProtocolResource();
    earlier.setMetadata(protocol.getMetadata());
    earlier.setSpec(spec);
    return Validation.spec(earlier);
  }

  /** Names the changes that wait although they would need no other plan. */
  private static String note(ObjectNode inForce, ObjectNode current) {
    ObjectNode earlier = inForce.deepCopy();
    if (earlier.at("/access/rules").isArray() && current.at("/access/rules").isArray()) {
      // The new rules apply already, beside those for the requests of the running program.
      earlier.withObjectProperty("access").set("rules", current.at("/access/rules"));
    }
    TreeSet<String> changed = new TreeSet<>();
    Stream.concat(earlier.propertyStream(), current.propertyStream())
        .map(field -> field.getKey())
        .filter(name -> !name.equals("goals") && !earlier.path(name).equals(current.path(name)))
        .forEach(name -> changed.add("spec." + name));
    return changed.isEmpty()
        ? ""
        : "; the changes of " + String.join(", ", changed) + " wait for the new plan too";
  }

  private static Verdict withNote(Verdict verdict, String note) {
    return switch (verdict) {
      case Verdict.Stalled(var reason, String message) ->
          new Verdict.Stalled(reason, message + note);
      case Verdict.Refused(String plan, String message) ->
          new Verdict.Refused(plan, message + note);
      case Verdict.AwaitingApproval(String plan, String message) ->
          new Verdict.AwaitingApproval(plan, message + note);
      default -> verdict;
    };
  }
}
