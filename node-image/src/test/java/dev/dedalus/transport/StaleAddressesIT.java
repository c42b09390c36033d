package dev.dedalus.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.transport.address.AddressFile;
import dev.dedalus.transport.address.HostHints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A router and a node whose address of that router leads nowhere, as with a stale DNS cache. */
class StaleAddressesIT {
  private static final String STALE = "127.0.0.2";

  private final HostHints hints = new HostHints();

  private static TestPeer peer(String name) throws IOException {
    return new TestPeer(
        NetworkSettings.of("plan", name, Epoch.starting(1, new SplittableRandom(1)), 0)
            .withRouters(1));
  }

  @Test
  void aRouterWaitsUntilTheNodeHasConnectedBack(@TempDir Path directory) throws Exception {
    try (TestPeer router = peer("router-0");
        TestPeer node = peer("node")) {
      AddressFile book = new AddressFile(directory.resolve("addresses"), hints);
      book.write(
          Map.of("router-0", STALE + ":" + router.port(), "node", "127.0.0.1:" + node.port()));

      node.addresses(book);
      router.addresses(new AddressFile(directory.resolve("addresses")));
      ReplyPaths paths = router.run(network -> new ReplyPaths(network, List.of("node")));
      assertEquals(Optional.of("node"), router.run(_ -> paths.awaited(0)));
      assertEquals(Optional.empty(), router.run(_ -> paths.awaited(ReplyPaths.DOWN_MILLIS_MAX)));

      router.loop().execute(paths::greet);
      router.await(network -> network.peer("node").link().isOpen());
      node.await(network -> network.peer("router-0").link().attempt() > 0);
      assertEquals(Optional.of("node"), router.run(_ -> paths.awaited(ReplyPaths.DOWN_MILLIS_MAX)));
      assertEquals(Optional.empty(), router.run(_ -> paths.awaited(ReplyPaths.LOOKUP_MILLIS_MAX)));

      hints.replace(Map.of(STALE, "127.0.0.1"));
      router.await(_ -> paths.awaited(0).isEmpty());
    }
  }
}
