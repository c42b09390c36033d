package dev.dedalus.operator.status;

import dev.dedalus.crds.resource.PackedPlan;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.crds.status.EventReason;
import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.plan.Plan;
import dev.dedalus.rewrite.Refusal;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Warns of an active plan that would be refused as a new one, or whose search had internal errors.
 * Reading a plan compiles its program, so an operator process reads each plan only once. Any thread
 * may call this.
 */
public final class PlanWarnings {
  /** Beyond this number, the plan that was reconciled longest ago is read and reported again. */
  static final int REMEMBERED_MAX = 10_000;

  private static final Logger LOG = Logger.getLogger(PlanWarnings.class);

  private final SequencedMap<String, Warning> warningsByUid = new LinkedHashMap<>(16, 0.75f, true);

  private record Warning(Optional<ProtocolEvent> event, AtomicBoolean isReported) {}

  /** Returns why the active plan is unsafe, if it is. */
  public Optional<String> unsafety(Fetched fetched, Collection<ConfigMap> maps) {
    return ofActivePlan(fetched, maps)
        .flatMap(Warning::event)
        .filter(event -> event.reason().equals(EventReason.PlanUnsafe.name()))
        .map(ProtocolEvent::message);
  }

  /** Returns the event of the warning about the active plan, if it is due. */
  public Optional<ProtocolEvent> report(Fetched fetched, Collection<ConfigMap> maps) {
    return ofActivePlan(fetched, maps).flatMap(PlanWarnings::report);
  }

  Optional<ProtocolEvent> report(ConfigMap map, boolean mayBeUnsafe) {
    return report(of(map, mayBeUnsafe));
  }

  private static Optional<ProtocolEvent> report(Warning warning) {
    return warning.isReported().getAndSet(true) ? Optional.empty() : warning.event();
  }

  private Optional<Warning> ofActivePlan(Fetched fetched, Collection<ConfigMap> maps) {
    return fetched
        .activePlan()
        .flatMap(plan ->
            maps.stream()
                .filter(map -> map.getMetadata().getName().equals(plan.getMetadata().getName()))
                .findFirst()
                .map(map -> of(map, splitsDurableNode(plan.getSpec().plan()))));
  }

  /** A plan is read outside the lock. Only its own protocol's reconcile asks for it. */
  private Warning of(ConfigMap map, boolean mayBeUnsafe) {
    String uid = map.getMetadata().getUid();
    return remembered(uid)
        .orElseGet(() -> remember(uid, new Warning(read(map, mayBeUnsafe), new AtomicBoolean())));
  }

  private static Optional<ProtocolEvent> read(ConfigMap map, boolean mayBeUnsafe) {
    try {
      PackedPlan packed = new PackedPlan(map);
      if (!mayBeUnsafe && !packed.text().contains(Refusal.INTERNAL_ERROR)) {
        return Optional.empty();
      }
      Plan plan = packed.read();
      Optional<ProtocolEvent> event =
          plan.warning()
              .map(text -> new ProtocolEvent(EventReason.PlanUnsafe, text))
              .or(() ->
                  plan.internalErrors().stream()
                      .findFirst()
                      .map(text -> new ProtocolEvent(EventReason.PlannerError, text)));
      event.ifPresent(found ->
          LOG.warnf(
              "%s/%s: %s",
              map.getMetadata().getNamespace(), map.getMetadata().getName(), found.message()));
      return event;
    } catch (IOException unreadable) {
      LOG.debugf(unreadable, "cannot check the plan %s", map.getMetadata().getName());
      return Optional.empty();
    }
  }

  private static boolean splitsDurableNode(PlanContent plan) {
    return plan.sharding() == null
        && plan.components().stream()
            .filter(PlannedPart::hasLogs)
            .anyMatch(logged ->
                plan.components().stream()
                        .filter(part -> part.component().equals(logged.component()))
                        .mapToInt(PlannedPart::partitions)
                        .sum()
                    > 1);
  }

  private synchronized Optional<Warning> remembered(String uid) {
    return Optional.ofNullable(warningsByUid.get(uid));
  }

  private synchronized Warning remember(String uid, Warning warning) {
    warningsByUid.put(uid, warning);
    if (warningsByUid.size() > REMEMBERED_MAX) {
      warningsByUid.pollFirstEntry();
    }
    return warning;
  }
}
