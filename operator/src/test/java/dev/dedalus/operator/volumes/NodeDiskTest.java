package dev.dedalus.operator.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.status.Reason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeDiskTest {
  private static final VolumeSet.Member NODE = new VolumeSet.Member("a-0-0", "pod", "claim");
  private static final String STARTED = StorageRecords.started("a-0-0");
  private final VolumeRecord empty = VolumeRecord.empty("record");
  private final VolumeRecord started = empty.with(STARTED, "first");

  private static Optional<StorageStatus> status(StorageStatus.State state) {
    return Optional.of(new StorageStatus(state, Optional.empty(), ""));
  }

  private static NodeDisk disk(String uid, boolean isReady, Optional<StorageStatus> status) {
    return new NodeDisk(NODE, Optional.of(uid), isReady, status);
  }

  @Test
  void aStartIsRecordedOnlyOnceTheNodeHasAWal() {
    assertEquals(empty, disk("first", true, status(StorageStatus.State.NEW)).update(empty));
    assertEquals(empty, disk("first", false, Optional.empty()).update(empty));
    assertEquals(started, disk("first", false, status(StorageStatus.State.INTACT)).update(empty));
    assertEquals(started, disk("first", true, Optional.empty()).update(empty));
  }

  @Test
  void aReplacedClaimIsAnnouncedOnceAndStaysAProblemUntilItIsAccepted() {
    NodeDisk disk = disk("second", true, Optional.empty());
    VolumeRecord noticed = disk.update(started);
    assertEquals(1, disk.events(started).size());
    assertEquals(List.of(), disk.events(noticed));
    assertEquals(noticed, disk.update(noticed));
    assertTrue(disk.problem(noticed).orElseThrow().is(Reason.VolumeReplaced));

    VolumeRecord accepted =
        disk.update(noticed.withAccepted(List.of(noticed.get("replaced.a-0-0").orElseThrow())));
    assertEquals(Optional.empty(), disk.problem(accepted));

    NodeDisk again = disk("third", true, Optional.empty());
    assertTrue(again.problem(again.update(accepted)).isPresent());
  }

  @Test
  void onlyANodeThatReportsCanVouchForANewClaim() {
    Optional<StorageStatus> intact = status(StorageStatus.State.INTACT);
    NodeDisk reporting = disk("second", true, intact);
    NodeDisk silent = disk("second", true, Optional.empty());
    assertEquals(Optional.empty(), reporting.problem(reporting.update(started)));
    assertTrue(silent.problem(silent.update(started)).isPresent());
  }
}
