package dev.dedalus.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Greeting;
import dev.dedalus.admin.transfer.QueryPort;
import dev.dedalus.admin.transfer.SnapshotClient;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SnapshotServerIT {
  private final List<String> told = new CopyOnWriteArrayList<>();

  private final PausableNode node =
      new PausableNode() {
        @Override
        public CompletableFuture<Copy> pause(Extent extent) {
          told.add("stand");
          return CompletableFuture.completedFuture(new Copy(new CompletableFuture<>()));
        }

        @Override
        public void resume() {
          told.add("go on");
        }

        @Override
        public void endCopies() {}
      };

  /** What the first has stopped must not go on while the second relies on it. */
  @Test
  void aSecondCopyBeginsWhenTheFirstHasEnded() throws Exception {
    try (SnapshotServer server = SnapshotServer.start(0, Optional.of(node))) {
      InetSocketAddress address =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port().orElseThrow());
      try (SnapshotClient first = SnapshotClient.connect("first", Endpoint.at(address))) {
        first.ask(TransferProtocol.COPY);
        first.awaitPaused();
        try (SnapshotClient second = SnapshotClient.connect("second", Endpoint.at(address))) {
          second.ask(TransferProtocol.COPY);
          second.awaitPaused();
          assertEquals(List.of("stand", "go on", "stand"), told);
          assertThrows(IOException.class, first::requireStayedPaused);
        }
      }
    }
  }

  @Test
  void aClientWithoutTheGreetingIsRefusedBeforeTheNodePauses() throws Exception {
    try (SnapshotServer server = SnapshotServer.start(0, Optional.of(node))) {
      InetSocketAddress address =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port().orElseThrow());
      try (TransferConnection client =
          new TransferConnection(Endpoint.at(address).connect(30_000), 30_000)) {
        client.writeLine(TransferProtocol.COPY);
        assertEquals(TransferProtocol.FAILED + Greeting.MISSING, client.readLine());
        assertEquals(List.of(), told);
      }
    }
  }

  @Test
  void aQueryYieldsToABackupAndNeverDisplacesOne() throws Exception {
    try (SnapshotServer server = SnapshotServer.start(0, Optional.of(node))) {
      Endpoint queries =
          QueryPort.of(
              Endpoint.at(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), server.serveQueries(0))));
      Endpoint copies =
          Endpoint.at(
              new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port().orElseThrow()));
      try (SnapshotClient query = SnapshotClient.connect("query", queries)) {
        query.ask(TransferProtocol.COPY);
        query.awaitPaused();
        try (SnapshotClient backup = SnapshotClient.connect("backup", copies)) {
          assertThrows(IOException.class, query::requireStayedPaused);
          assertInstanceOf(
              Endpoint.ForbiddenException.class,
              assertThrows(IOException.class, () -> SnapshotClient.connect("query", queries))
                  .getCause());
          backup.ask(TransferProtocol.COPY);
          backup.awaitPaused();
          assertEquals(List.of("stand", "go on", "stand"), told);
        }
      }
    }
  }
}
