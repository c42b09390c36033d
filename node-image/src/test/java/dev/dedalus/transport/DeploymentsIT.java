package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.deployment.DeploymentId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes of one plan check that they belong to the same deployment. */
class DeploymentsIT {
  @ParameterizedTest
  @CsvSource({"one, one", "'', one", "one, ''"})
  void sameOrMissingIdentityIsAccepted(String ofSender, String ofReceiver) throws Exception {
    try (TestPeer sender = start("a", ofSender);
        TestPeer receiver = start("b", ofReceiver)) {
      sender.addresses(at(receiver.port()));
      sender.send("b", 1, 1, 0);

      assertEquals(List.of(1L), receiver.await(1));
      assertEquals(0, receiver.counters().connectionsRefused());
    }
  }

  @Test
  void foreignPeerLeavesNoTrace() throws Exception {
    try (TestPeer sender = start("a", "one");
        TestPeer foreign = start("b", "two");
        TestPeer own = start("b", "one")) {
      sender.addresses(at(foreign.port()));
      sender.send("b", 1, 1, 0);

      sender.await(network -> network.counters().deploymentMismatches.get() >= 3);
      assertTrue(foreign.counters().deploymentMismatches.get() >= 3);
      assertEquals(
          "connection from a at 127.0.0.1 refused: it belongs to deployment one, and this process to two",
          foreign.awaitLog());
      assertTrue(sender.awaitLog().startsWith("the address of b leads to another deployment"));
      assertEquals(List.of(), foreign.run(network -> List.copyOf(network.peers())));
      assertEquals(Epoch.NONE, sender.run(network -> network.peer("b").epoch()));
      sender.addresses(at(own.port()));
      assertEquals(List.of(1L), own.await(1));
    }
  }

  @Test
  void repairReachesOnlyTheOwnDeployment() throws Exception {
    try (TestPeer peer = start("b", "one")) {
      assertEquals("its address leads to another deployment", repairFailure(peer.port(), "two"));
      assertEquals("it is not a node", repairFailure(peer.port(), "one"));
    }
  }

  private static String repairFailure(int port, String deployment) {
    RepairRequest request = new RepairRequest("plan", "a", "b", RepairRequest.Action.CLEAR);
    IOException failure =
        assertThrows(
            IOException.class,
            () -> {
              try (RepairInput in =
                  RepairInput.open(
                      at(port),
                      request,
                      identity(deployment),
                      Optional.empty(),
                      Optional.empty())) {
                var _ = in.read();
              }
            });
    return String.valueOf(failure.getMessage());
  }

  private static AddressBook at(int port) {
    return _ -> Optional.of(new AddressBook.Address("127.0.0.1", port));
  }

  private static Optional<DeploymentId> identity(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(new DeploymentId(text));
  }

  private static TestPeer start(String name, String deployment) throws IOException {
    Epoch epoch = TestEpochs.of(1, 0);
    return new TestPeer(
        NetworkSettings.of("plan", name, epoch, 0).withDeployment(identity(deployment)));
  }
}
