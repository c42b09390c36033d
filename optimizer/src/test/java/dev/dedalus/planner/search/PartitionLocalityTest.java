package dev.dedalus.planner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cost.MachineProfile;
import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.plan.Aims;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanFormatException;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Programs;
import dev.dedalus.plan.Workload;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PartitionLocalityTest {
  private static final CheckedProgram VOTING = Programs.library("benchmark/voting").ephemeral();

  private static Workload workload(OptionalInt clients) {
    return new Workload(Workload.equalShares(VOTING).requests(), clients);
  }

  private static Plan plan(OptionalInt clients) {
    return ((PlanResult.Planned)
            Planner.plan(VOTING, workload(clients), Aims.pods(26).withRouters(5)))
        .plan();
  }

  private static List<String> steps(Plan plan) {
    return plan.steps().stream()
        .map(AppliedStep::step)
        .map(step -> step.partitions() + " by " + step.keys().firstEntry().getValue())
        .toList();
  }

  private static double participantMicros(int leaders, String... key) {
    List<String> request = List.of("client", "id");
    List<Step> steps =
        List.of(
            Step.partitioning(
                "co-hash-partitioning",
                "leader",
                new TreeMap<>(Map.of("command", request, "vote", request)),
                leaders),
            Step.partitioning(
                "co-hash-partitioning",
                "participant",
                new TreeMap<>(Map.of("ask", List.of(key))),
                3));
    return ((PlanResult.Planned)
            Planner.follow(VOTING, workload(OptionalInt.empty()), Goals.NONE, steps))
        .plan()
        .predicted()
        .loadMicrosPerRequest()
        .getOrDefault("participant", 0.0);
  }

  @Test
  void thePeersAreThoseThatRoutingConnects() {
    for (int senders = 1; senders <= 24; senders++) {
      for (int receivers = 1; receivers <= 8; receivers++) {
        Set<List<Integer>> links = new HashSet<>();
        for (int slot = 0; slot < CanonicalBytes.SLOTS; slot++) {
          links.add(
              List.of(
                  CanonicalBytes.partition(slot, senders),
                  CanonicalBytes.partition(slot, receivers)));
        }
        assertEquals(links.size(), senders * PartitionLocality.peers(senders, receivers), 1e-9);
      }
    }
  }

  @Test
  void onlyTheSameValuesInTheSameOrderAreAligned() {
    double unaligned = participantMicros(12, "payload");
    assertEquals(unaligned, participantMicros(12, "id", "client"));
    assertEquals(unaligned, participantMicros(12, "client", "id", "payload"));
    assertTrue(participantMicros(12, "client", "id") < 0.7 * unaligned);
    assertTrue(participantMicros(12, "client", "id") < participantMicros(11, "client", "id"));
  }

  @Test
  void theClientIsAKeyOnlyIfThereAreEnoughClients() {
    List<String> byBlock = List.of("12 by [client, id / 64]", "3 by [client, id / 64]");
    assertEquals(byBlock, steps(plan(OptionalInt.empty())));
    assertEquals(byBlock, steps(plan(OptionalInt.of(10))));
    assertEquals(List.of("12 by [client]", "3 by [client]"), steps(plan(OptionalInt.of(120))));
  }

  @Test
  void aPlanRecordsItsClientsOnlyIfTheyAreStated() throws PlanFormatException {
    String stated = PlanJson.write(Planner.base(VOTING, workload(OptionalInt.of(120)), Goals.NONE));
    String usual = PlanJson.write(Planner.base(VOTING, workload(OptionalInt.empty()), Goals.NONE));
    assertEquals(OptionalInt.of(120), PlanJson.read(stated).workload().clients());
    assertFalse(usual.contains("\"clients\""), "released nodes reject the key");
  }

  @Test
  void aPartWhoseOnlyKeyIsTheClientNeedsTheirNumber() {
    CheckedProgram program =
        Programs.checked(
                """
                program sessions;
                request next(id: int) -> number;
                reply number(id: int, n: int);
                component counter {
                  table last(c: client, n: int) key (c) keep max(n);
                  turn(c, id, index(; c)) :- next(c, id).
                  last(c, n + i + 1)      :+ turn(c, _, i), last(c, n else 0).
                  number@c(id, n + i)     :~ turn(c, id, i), last(c, n else 0).
                }
                """)
            .logged();
    Workload unknown = Workload.equalShares(program);
    Plan whole = planned(program, unknown);
    assertEquals(1, whole.placement().part("counter").partitions());
    assertEquals(
        "Set workload.clients, so that counter can be partitioned by client.",
        LimitDiagnosis.remedy(whole, MachineProfile.SHIPPED));
    Workload many = new Workload(unknown.requests(), OptionalInt.of(64));
    assertTrue(planned(program, many).placement().part("counter").partitions() > 1);
  }

  @Test
  void aSharedKeyBeatsTheLongest() throws IOException {
    CheckedProgram craq = Programs.checked(Files.readString(Path.of("corpus/craq.ded"))).logged();
    Plan plan =
        planned(
            craq,
            new Workload(
                List.of(
                    new Workload.RequestLoad("write", 1, 16),
                    new Workload.RequestLoad("read", 4, 16))));
    assertEquals(List.of("key"), plan.steps().getFirst().step().keys().get("write"));
    assertTrue(
        plan.predicted().throughputPerSecond()
            >= 3 * Planner.base(plan).predicted().throughputPerSecond());
  }

  private static Plan planned(CheckedProgram program, Workload workload) {
    return ((PlanResult.Planned) Planner.plan(program, workload, Aims.pods(40))).plan();
  }
}
