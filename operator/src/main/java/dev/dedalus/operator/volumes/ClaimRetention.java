package dev.dedalus.operator.volumes;

import dev.dedalus.crds.Durability;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.apply.ApiErrors;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.build.NodeVolume;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.migrate.MigrationFinalizer;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sets the owners of claims, and so decides what deletes them.
 *
 * <p>A claim with current data is owned by its protocol if {@code whenDeleted} is {@code Delete},
 * and otherwise by nothing. A StatefulSet owns its claims only if their data is disposable: before
 * a migration to them has committed, and after a migration from them has completed.
 *
 * <p>This class reads one field of the spec, so it works while the rest is invalid or paused.
 */
public final class ClaimRetention {
  private final Fetched fetched;
  private final Optional<PlanResource> active;
  private final ObjectWriter writer;

  /** Sends a write, and decides whether it fails if its object is gone. */
  private final Consumer<Runnable> send;

  ClaimRetention(
      Fetched fetched,
      Optional<PlanResource> active,
      ObjectWriter writer,
      Consumer<Runnable> send) {
    this.fetched = fetched;
    this.active = active;
    this.writer = writer;
    this.send = send;
  }

  /** Corrects the observed StatefulSets and claims. That restarts no pod. */
  public static void correct(Fetched fetched, ObservedVolumes observed, ObjectWriter writer) {
    ClaimRetention retention =
        new ClaimRetention(fetched, fetched.activePlan(), writer, ApiErrors::unlessGone);
    retention.correctSets();
    retention.correctClaims(observed.claims());
  }

  /** Whether the spec lets the volumes go with the protocol. */
  static boolean deletesVolumes(ProtocolResource protocol) {
    return protocol.getSpec() != null
        && Durability.WhenDeleted.Delete.name()
            .equals(protocol.getSpec().at("/durability/whenDeleted").textValue());
  }

  /** Comes first, because the StatefulSet controller restores the owners that a policy asks for. */
  void correctSets() {
    fetched.ownSets().stream()
        .filter(set -> NodeVolume.isDeletedWith(set) && !isDisposable(set))
        .forEach(
            set -> send.accept(() -> writer.setClaimRetention(set, Durability.WhenDeleted.Retain)));
  }

  void correctClaims(List<Claim> claims) {
    List<StatefulSet> sets = fetched.ownSets();
    Set<String> current =
        Set.copyOf(
            active
                .filter(writer::owns)
                .map(plan -> VolumeSet.of(plan.getSpec()).claimNames())
                .orElse(List.of()));
    for (Claim claim : claims) {
      List<OwnerReference> before = claim.resource().getMetadata().getOwnerReferences();
      List<OwnerReference> owners =
          owners(
              claim,
              sets.stream().filter(claim::isUsedBy).findFirst(),
              current.contains(claim.name()));
      if (!owners.equals(before) && !claim.resource().isMarkedForDeletion()) {
        if (owners.stream().anyMatch(this::isProtocol)) {
          writer.confirmProtocol();
        }
        send.accept(() -> writer.patch(claim.resource(), owners, "metadata", "ownerReferences"));
      }
    }
  }

  private List<OwnerReference> owners(Claim claim, Optional<StatefulSet> user, boolean isCurrent) {
    ProtocolResource protocol = fetched.protocol();
    List<OwnerReference> owners =
        new ArrayList<>(claim.resource().getMetadata().getOwnerReferences());
    if (user.filter(this::isDisposable).isPresent()) {
      owners.removeIf(this::isProtocol);
      // The controller applies a policy only to the claims of existing pods.
      if (owners.isEmpty() && StatefulSetState.of(user.get()).wanted() == 0) {
        owners.add(Owners.reference(user.get()));
      }
    } else if (isCurrent || user.isPresent()) {
      boolean wasOwned = owners.removeIf(Claim::isStatefulSet);
      if (deletesVolumes(protocol)
          && owners.stream().noneMatch(this::isProtocol)
          && (wasOwned || !protocol.getSpec().path("paused").asBoolean())) {
        owners.add(Owners.reference(protocol));
      }
    }
    owners.removeIf(owner -> isProtocol(owner) && !deletesVolumes(protocol));
    return owners;
  }

  private boolean isProtocol(OwnerReference owner) {
    return owner.getUid().equals(fetched.protocol().getMetadata().getUid());
  }

  /** Without an active plan, no data is known to be disposable. */
  private boolean isDisposable(StatefulSet set) {
    return NodeVolume.isDeletedWith(set)
        && active
            .filter(plan -> !ObjectLabels.belongsTo(set, plan))
            .filter(
                plan -> MigrationFinalizer.isMigrationTarget(set) || plan.getSpec().wasMigrated())
            .isPresent();
  }
}
