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
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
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

  private final SequencedSet<String> readUids = new LinkedHashSet<>();

  /** Logs the warning about the active plan and returns its event, if it is due. */
  public Optional<ProtocolEvent> report(Fetched fetched, Collection<ConfigMap> maps) {
    return fetched
        .activePlan()
        .flatMap(plan ->
            maps.stream()
                .filter(map -> map.getMetadata().getName().equals(plan.getMetadata().getName()))
                .findFirst()
                .flatMap(map -> report(map, splitsDurableNode(plan.getSpec().plan()))));
  }

  Optional<ProtocolEvent> report(ConfigMap map, boolean mayBeUnsafe) {
    if (!remember(map.getMetadata().getUid())) {
      return Optional.empty();
    }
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

  /** Returns whether the UID is new. */
  private synchronized boolean remember(String uid) {
    boolean isNew = !readUids.contains(uid);
    readUids.addLast(uid);
    if (readUids.size() > REMEMBERED_MAX) {
      readUids.removeFirst();
    }
    return isNew;
  }
}
