package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.encoding.Json;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.transport.address.AddressBook;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes of one plan compare their external inputs before they exchange messages. */
class PeerInputsIT {
  @ParameterizedTest
  @CsvSource({"a, a", "'', a", "a, ''", "b a, a", "a, b a"})
  void theSameAReplacedOrAnUnknownJarIsAccepted(String ofSender, String ofReceiver)
      throws Exception {
    try (TestPeer sender = start("a", ofSender);
        TestPeer receiver = start("b", ofReceiver)) {
      send(sender, receiver);

      assertEquals(List.of(1L), receiver.await(1));
    }
  }

  @Test
  void aPeerWithAnotherJarGetsNoMessage() throws Exception {
    try (TestPeer sender = start("a", "one");
        TestPeer other = start("b", "two");
        TestPeer same = start("b", "one")) {
      send(sender, other);

      String line = sender.awaitLog();
      assertTrue(
          line.startsWith(
              "not connecting to b: the jar of function `half` has the hash one, but b runs with"
                  + " the jar two."),
          line);
      assertEquals(List.of(), other.run(network -> List.copyOf(network.peers())));
      sender.addresses(at(same));
      assertEquals(List.of(1L), same.await(1));
    }
  }

  private static void send(TestPeer sender, TestPeer receiver) throws Exception {
    sender.addresses(at(receiver));
    sender.send("b", 1, 1, 0);
  }

  private static AddressBook at(TestPeer peer) {
    int port = peer.port();
    return _ -> Optional.of(new AddressBook.Address("127.0.0.1", port));
  }

  private static TestPeer start(String name, String hashes) throws IOException {
    var json = Json.MAPPER.createObjectNode();
    if (!hashes.isEmpty()) {
      json.putObject("functions").set("half", Json.MAPPER.valueToTree(hashes.split(" ", -1)));
    }
    return new TestPeer(
        NetworkSettings.of("plan", name, TestEpochs.of(1, 0), 0)
            .withInputs(ExternalInputs.read(json)));
  }
}
