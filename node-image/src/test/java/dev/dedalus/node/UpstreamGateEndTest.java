package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.StepBatch;
import dev.dedalus.gate.ordered.OrderedUpstream;
import dev.dedalus.node.gate.UpstreamGateEnd;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpstreamGateEndTest {
  private static final List<StepBatch> ONE = List.of(GateFixtures.BATCH);

  private final RecordingSender sender = new RecordingSender();
  private final UpstreamGateEnd one = before("behind-0-0");

  private UpstreamGateEnd before(String... behind) {
    return new UpstreamGateEnd(
        GateFixtures.ACKNOWLEDGED, List.of(behind), sender, sender, Long.MAX_VALUE);
  }

  private static void taken(UpstreamGateEnd gate, String from, long number) {
    gate.arrived(from, GateFixtures.taken(number));
    assertTrue(gate.take(false).isEmpty());
  }

  @Test
  void anOrderedGateLetsGoAtOnce() {
    UpstreamGateEnd gate =
        new UpstreamGateEnd(
            GateFixtures.ORDERED, List.of("behind-0-0"), sender, sender, Long.MAX_VALUE);
    gate.stepped(ONE, GateFixtures.sends(1), 0);
    assertEquals(List.of("batch 0", "ack(1)"), sender.taken());
    assertEquals(0, gate.outstanding());
  }

  @Test
  void whatAStepSendsWaitsUntilItsBatchIsTaken() {
    one.stepped(ONE, GateFixtures.sends(1), 0);
    assertEquals(List.of("batch 0"), sender.taken());
    taken(one, "behind-0-0", 0);
    assertEquals(List.of("ack(1)"), sender.taken());
  }

  @Test
  void aStepWithoutABatchWaitsForTheLastOneOnly() {
    one.stepped(List.of(), GateFixtures.sends(1), 0);
    assertEquals(List.of("ack(1)"), sender.taken());
    one.stepped(ONE, GateFixtures.sends(2), 0);
    one.stepped(ONE, GateFixtures.sends(3), 0);
    one.stepped(List.of(), GateFixtures.sends(4), 0);
    assertEquals(List.of("batch 0", "batch 1"), sender.taken());
    taken(one, "behind-0-0", 0);
    assertEquals(List.of("ack(2)"), sender.taken());
    taken(one, "behind-0-0", 1);
    assertEquals(List.of("ack(3)", "ack(4)"), sender.taken());
    one.stepped(List.of(), GateFixtures.sends(5), 0);
    assertEquals(List.of("ack(5)"), sender.taken());
  }

  @Test
  void whatTheMachineHasWaitsAsWell() {
    one.stepped(List.of(), List.of(), 1);
    assertEquals(List.of("1 of the machine"), sender.taken());
    one.stepped(ONE, List.of(), 2);
    one.stepped(List.of(), List.of(), 3);
    one.stepped(ONE, List.of(), OrderedUpstream.MESSAGES_MAX - 5);
    assertFalse(one.takesArrivals());
    assertEquals(List.of("batch 0", "batch 1"), sender.taken());
    taken(one, "behind-0-0", 0);
    assertTrue(one.takesArrivals());
    assertEquals(List.of("5 of the machine"), sender.taken());
  }

  @Test
  void largeHeldMessagesStopArrivalsUntilTheirBatchIsAcknowledged() {
    UpstreamGateEnd gate =
        new UpstreamGateEnd(
            GateFixtures.ACKNOWLEDGED, List.of("behind-0-0"), sender, sender, 10_000);
    gate.stepped(ONE, List.of(GateFixtures.large(9_000)), 0);
    assertTrue(gate.takesArrivals());
    gate.stepped(List.of(), List.of(GateFixtures.large(1_000)), 0);
    assertFalse(gate.takesArrivals());
    taken(gate, "behind-0-0", 0);
    assertTrue(gate.takesArrivals());
    assertEquals(0, gate.heldBytes());
  }

  @Test
  void whatAllBehindHaveSealedIsOneMessage() {
    UpstreamGateEnd gate =
        new UpstreamGateEnd(
            GateFixtures.SEALED,
            List.of("behind-0-0", "behind-0-1"),
            sender,
            sender,
            Long.MAX_VALUE);
    gate.stepped(ONE, List.of(), 0);
    gate.stepped(ONE, List.of(), 0);
    gate.arrived("behind-0-0", GateFixtures.sealed(0, GateFixtures.log(3, 1)));
    gate.arrived("behind-0-0", GateFixtures.sealed(1, GateFixtures.log(3, 9)));
    taken(gate, "behind-0-0", 0);
    gate.arrived("behind-0-1", GateFixtures.sealed(0, GateFixtures.log(3, 2)));
    gate.arrived("behind-0-1", GateFixtures.sealed(0, GateFixtures.log(4)));
    assertEquals(List.of("batch 0", "batch 0", "batch 1", "batch 1"), sender.taken());
    taken(gate, "behind-0-1", 0);
    assertEquals(List.of("release 0", "release 0", "log(3, {1, 2})", "log(4, {})"), sender.taken());
  }

  @Test
  void allBehindMustHaveTakenItAndAreTold() {
    UpstreamGateEnd gate = before("behind-0-0", "behind-0-1");
    gate.stepped(ONE, GateFixtures.sends(1), 0);
    gate.stepped(ONE, GateFixtures.sends(2), 0);
    assertEquals(List.of("batch 0", "batch 0", "batch 1", "batch 1"), sender.taken());
    taken(gate, "behind-0-1", 0);
    taken(gate, "behind-0-1", 1);
    assertEquals(List.of(), sender.taken());
    taken(gate, "behind-0-0", 0);
    assertEquals(List.of("release 0", "release 0", "ack(1)"), sender.taken());
    taken(gate, "behind-0-0", 1);
    assertEquals(List.of("release 1", "release 1", "ack(2)"), sender.taken());
  }

  @Test
  void takesNoArrivalsAtTheLimitOfBatches() {
    for (int i = 0; i < OrderedUpstream.BATCHES_MAX; i++) {
      assertTrue(one.takesArrivals());
      one.stepped(ONE, List.of(), 0);
    }
    assertEquals(OrderedUpstream.BATCHES_MAX, one.outstanding());
    assertFalse(one.takesArrivals());
    taken(one, "behind-0-0", 0);
    assertTrue(one.takesArrivals());
  }

  @Test
  void takesNoArrivalsAtTheLimitOfMessages() {
    one.stepped(ONE, List.of(), 0);
    long[] ids = new long[OrderedUpstream.MESSAGES_MAX - 1];
    one.stepped(List.of(), GateFixtures.sends(ids), 0);
    assertTrue(one.takesArrivals());
    one.stepped(List.of(), GateFixtures.sends(1), 0);
    assertFalse(one.takesArrivals());
    taken(one, "behind-0-0", 0);
    assertTrue(one.takesArrivals());
    assertEquals(2 + ids.length, sender.taken().size());
  }

  @Test
  void anAcknowledgementOutOfOrderStopsTheNode() {
    for (int wrong : new int[] {-1, 1, 2}) {
      UpstreamGateEnd gate = before("behind-0-0");
      gate.stepped(ONE, List.of(), 0);
      gate.stepped(ONE, List.of(), 0);
      assertThrows(IllegalStateException.class, () -> taken(gate, "behind-0-0", wrong));
    }
    UpstreamGateEnd early = before("behind-0-0");
    assertThrows(IllegalStateException.class, () -> taken(early, "behind-0-0", 0));
    one.stepped(ONE, List.of(), 0);
    assertThrows(IllegalStateException.class, () -> taken(one, "behind-0-1", 0));
    taken(one, "behind-0-0", 0);
    assertThrows(IllegalStateException.class, () -> taken(one, "behind-0-0", 0));
  }
}
