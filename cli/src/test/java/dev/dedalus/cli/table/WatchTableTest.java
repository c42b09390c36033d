package dev.dedalus.cli.table;

import dev.dedalus.admin.watch.MonitorTarget;
import dev.dedalus.admin.watch.PlanOutline;
import dev.dedalus.admin.watch.ProtocolMonitor;
import dev.dedalus.admin.watch.StatusSnapshot;
import dev.dedalus.cli.Golden;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.ProtocolStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WatchTableTest {
  private static final PlanOutline PLAN =
      new PlanOutline(
          "0123456789abcdef",
          false,
          List.of(new PlanOutline.Part("leader", "leader", 1, 2)),
          List.of(),
          1,
          1_000,
          "leader",
          3,
          1);

  private static String table(String status, Optional<String> move) {
    ProtocolResource protocol = new ProtocolResource();
    protocol.setStatus(Serialization.unmarshal(status, ProtocolStatus.class));
    Optional<MonitorTarget> pods =
        protocol.getStatus().activePlan() == null
            ? Optional.empty()
            : Optional.of(new MonitorTarget(PLAN, new TreeMap<>(), move));
    StatusSnapshot snapshot = new ProtocolMonitor("voting", () -> Instant.EPOCH).poll(pods);
    return WatchTable.of(protocol, snapshot);
  }

  @Test
  void whatTheOperatorWaitsForIsSaid() throws IOException {
    Golden.check(
        "status/pods.txt",
        table("waitingFor: a person", Optional.empty())
            + "--\n"
            + table("activePlan: voting-0123\nwaitingFor: 1 of 3 pods", Optional.empty())
            + "--\n"
            + table(
                "activePlan: voting-0123\nwaitingFor: routers start",
                Optional.of("routers start")));
  }
}
