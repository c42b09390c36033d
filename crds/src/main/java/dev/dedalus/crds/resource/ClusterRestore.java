package dev.dedalus.crds.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.admin.backup.BackupArchive;
import dev.dedalus.admin.backup.DurableNodes;
import dev.dedalus.admin.backup.FaultTolerance;
import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.RestoreCoordinator;
import dev.dedalus.admin.transfer.Scheduler;
import dev.dedalus.admin.transfer.SnapshotSource;
import dev.dedalus.admin.transfer.TransferContext;
import dev.dedalus.crds.Restore;
import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Conversion;
import dev.dedalus.replication.RuleChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Restores a backup into the pods of a plan, for the restore Job and for {@code kubectl dedalus
 * restore}. A ConfigMap records that all nodes have received the backup. Pods read it when they
 * start, and it is deleted with the protocol.
 *
 * @param protocol the protocol at the start of the restore
 * @param awaitedId the ID for which the nodes wait
 * @param endpoints the state transfer port of each node with a WAL, by name
 */
public record ClusterRestore(
    Api api,
    ProtocolResource protocol,
    String awaitedId,
    String planName,
    Placement placement,
    Map<String, Endpoint> endpoints)
    implements RestoreCoordinator.Completion {

  /** The requests to the API server. The Job and the command have different permissions. */
  public interface Api {
    /** Reads the protocol again. */
    ProtocolResource protocol() throws IOException;

    /** Whether the protocol's namespace has a ConfigMap. */
    boolean hasConfigMap(String name) throws IOException;

    /** Creates a ConfigMap in the protocol's namespace. */
    void create(ConfigMap map) throws IOException;
  }

  public ClusterRestore {
    endpoints = Map.copyOf(endpoints);
  }

  /** Returns {@code spec.restore.shards}, or 1 if the field is absent. */
  public static int requestedShards(ProtocolResource protocol) {
    return protocol.getSpec().at("/restore/shards").asInt(1);
  }

  /**
   * Returns what the nodes do with the rows of a backup.
   *
   * @param acceptsRuleChange whether the user accepts that lagging replicas could diverge, which
   *     {@code spec.restore} can also state
   * @throws IOException if the plan's program cannot take the rows, or rebuild the omitted nodes
   */
  public Conversion conversionOf(BackupArchive backup, boolean acceptsRuleChange)
      throws IOException {
    boolean isLibraryProgram = protocol.getSpec().at("/program/library").isTextual();
    Optional<RuleChange> change =
        isLibraryProgram ? Optional.empty() : backup.program().changeTo(placement.program());
    if (change.isPresent()) {
      requireStatedArithmetic(change.get(), protocol.getSpec().at("/restore/arithmetic").asText());
    }
    Optional<String> divergence =
        acceptsRuleChange || protocol.getSpec().at("/restore/acceptRuleChange").asBoolean()
            ? Optional.empty()
            : change.flatMap(RuleChange::warning);
    if (divergence.isPresent()) {
      throw new IOException(
          divergence.get()
              + ". To continue, set spec.restore.acceptRuleChange, or add --accept-rule-change to"
              + " kubectl dedalus restore. Otherwise, delete the protocol and its claims, and"
              + " restore with the backup's program");
    }
    new FaultTolerance(placement).requireRecoverable(backup.omitted());
    return backup.conversionTo(
        placement.program(),
        protocol.getSpec().at("/plan/discard").valueStream().map(JsonNode::asText).toList());
  }

  /** The operator plans before it can read the backup, so the spec must state its arithmetic. */
  static void requireStatedArithmetic(RuleChange change, String stated) throws IOException {
    boolean wrapped = change.before().arithmetic() == ArithmeticMode.WRAPPING;
    boolean wraps = change.after().arithmetic() == ArithmeticMode.WRAPPING;
    if (wrapped && !wraps && !stated.equals(Restore.Arithmetic.Checked.name())) {
      throw new IOException(
          "the arithmetic of the backup's program wraps, but that of the new plan is checked. To keep"
              + " it, delete this protocol and its PVCs, and create it with spec.restore.arithmetic:"
              + " Wrapping. If the program does not rely on wrapping, set the field to Checked; see"
              + " docs/write/language.md#overflow");
    }
    if (!wrapped && wraps && stated.equals(Restore.Arithmetic.Wrapping.name())) {
      throw new IOException(
          "the backup's program has checked arithmetic. Delete this protocol and its PVCs, and"
              + " create it without spec.restore.arithmetic");
    }
  }

  /**
   * Sends a backup, records that, and starts the nodes. If the program has changed, the caller must
   * have aligned the backup's replicas.
   *
   * @return the number of nodes that were told to start
   */
  public int send(BackupArchive backup, Conversion conversion) throws IOException {
    return send(backup, conversion, TransferContext.ofCommand(Scheduler.SYSTEM));
  }

  /** Like {@link #send(BackupArchive, Conversion)}, for a Job whose files the nodes can fetch. */
  public int send(SnapshotSource backup, Conversion conversion, TransferContext context)
      throws IOException {
    return new RestoreCoordinator(
            awaitedId, DurableNodes.of(placement), endpoints, conversion, context)
        .run(backup, this);
  }

  /**
   * Starts the nodes of a restore that {@link #isComplete}, but was interrupted afterwards.
   *
   * @return the number of nodes that were told to start
   */
  public int release() throws IOException {
    return new RestoreCoordinator(awaitedId, DurableNodes.of(placement), endpoints, Conversion.NONE)
        .release();
  }

  @Override
  public boolean isComplete() throws IOException {
    return api.hasConfigMap(recordName());
  }

  /** With the record, the nodes of any other plan would stop waiting and start without the rows. */
  @Override
  public void complete() throws IOException {
    ProtocolResource current = api.protocol();
    if (!current.getMetadata().getUid().equals(protocol.getMetadata().getUid())) {
      throw overtaken("the protocol was recreated");
    }
    if (!planName.equals(current.getStatus().activePlan())) {
      throw overtaken("the plan " + planName + " was replaced");
    }
    // The operator replaces a plan with too few shards for as long as the record is missing.
    if (requestedShards(current) > placement.shards()) {
      throw overtaken("spec.restore.shards was raised");
    }
    api.create(record());
  }

  private IOException overtaken(String change) {
    return new IOException(
        "%s during the restore of %s; no node has started, and the restore must run again"
            .formatted(change, protocol.getMetadata().getName()));
  }

  private String recordName() {
    return Restore.record(protocol.getMetadata().getName(), protocol.getMetadata().getUid());
  }

  private ConfigMap record() {
    ObjectMeta owner = protocol.getMetadata();
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(recordName())
        .addNewOwnerReference()
        .withApiVersion(protocol.getApiVersion())
        .withKind(protocol.getKind())
        .withName(owner.getName())
        .withUid(owner.getUid())
        .endOwnerReference()
        .endMetadata()
        .withImmutable(true)
        .withData(Map.of(Restore.BACKUP, awaitedId))
        .build();
  }
}
