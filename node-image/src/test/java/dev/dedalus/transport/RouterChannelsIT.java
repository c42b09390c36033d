package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.transport.address.AddressBook;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RouterChannelsIT {
  @Test
  void messagesForARouterThatStaysUnreachableAreDropped() throws Exception {
    try (TestPeer sender = new TestPeer(TestPeer.settings("router-0").withSilenceMillisMax(5))) {
      sender.send("alpha-0-0", 1, 1, 10);
      sender.send("router-1", 1, 1, 10);
      sender.await(network -> network.peer("router-1").outbox().isEmpty());
      assertEquals(false, sender.run(network -> network.peer("alpha-0-0").outbox().isEmpty()));
    }
  }

  @Test
  void onlyRepliesForARouterThatIsNotConnectedAreCopied() throws Exception {
    WireRelations relations = WireProgram.relations();
    try (TestPeer node = new TestPeer(TestPeer.settings("alpha-0-0").withRouters(2));
        TestPeer added = TestPeer.named("router-5")) {
      added.addresses(_ -> Optional.of(new AddressBook.Address("127.0.0.1", node.port())));
      node.addresses(_ -> Optional.of(new AddressBook.Address("127.0.0.1", added.port())));
      added.send("alpha-0-0", 1, 1, 10);
      node.await(1);
      assertEquals(
          List.of("router-0", "router-5"), substitutes(node, "router-1", relations.number("done")));
      assertEquals(List.of(), substitutes(node, "router-1", relations.number("put")));
      assertEquals(List.of(), substitutes(node, "router-5", relations.number("done")));
    }
  }

  private static List<String> substitutes(TestPeer node, String home, int tag) throws Exception {
    return node.run(network ->
        new RouterChannels(network)
            .substitutes(network.peer(home), tag).stream().map(Peer::name).toList());
  }
}
