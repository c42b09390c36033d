package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Limits how many protocols upgrade at the same time, and lets none start while one is halted. The
 * statuses are the durable record, so a restarted operator continues. The queue remembers only what
 * it has decided since, which the cache of statuses may not show yet. Any thread may call it.
 */
public final class UpgradeQueue {
  private final int concurrentMax;
  private final Map<String, Reason> reasonsByUid = new HashMap<>();

  /** Creates a queue that has decided nothing yet. */
  public UpgradeQueue(int concurrentMax) {
    this.concurrentMax = concurrentMax;
  }

  /**
   * Gives a protocol its turn, or returns what it waits for.
   *
   * @param all the operator's protocols
   */
  synchronized Optional<String> enter(ProtocolResource protocol, List<ProtocolResource> all) {
    List<ProtocolResource> others =
        all.stream().filter(one -> !uid(one).equals(uid(protocol))).toList();
    // Other protocols are not named, because their namespaces may belong to other tenants.
    if (count(others, Reason.UpgradeHalted) > 0) {
      return Optional.of("the halted upgrade of another protocol to end");
    }
    if (count(others, Reason.Upgrading) >= concurrentMax) {
      return Optional.of("other protocols to finish their upgrades");
    }
    reasonsByUid.put(uid(protocol), Reason.Upgrading);
    return Optional.empty();
  }

  /** Notes the state that a protocol's status is about to report. */
  synchronized void record(ProtocolResource protocol, Reason reason) {
    if (Upgrade.hasReason(protocol.getStatus(), reason)) {
      reasonsByUid.remove(uid(protocol));
    } else {
      reasonsByUid.put(uid(protocol), reason);
    }
  }

  /** Forgets a deleted protocol. */
  public synchronized void forget(ProtocolResource protocol) {
    reasonsByUid.remove(uid(protocol));
  }

  private long count(List<ProtocolResource> protocols, Reason reason) {
    return protocols.stream()
        .filter(one ->
            reasonsByUid.containsKey(uid(one))
                ? reasonsByUid.get(uid(one)) == reason
                : Upgrade.hasReason(one.getStatus(), reason))
        .count();
  }

  private static String uid(ProtocolResource protocol) {
    return protocol.getMetadata().getUid();
  }
}
