package dev.dedalus.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.admin.transfer.Endpoint;
import dev.dedalus.admin.transfer.Listener;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.admin.transfer.TransferProtocol;
import dev.dedalus.admin.transfer.TransferSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TransferPortsIT {
  private static final int MILLIS_MAX = 30_000;

  @Test
  void presentsTheSecretOfTheRunDirectory() throws IOException {
    RunDirectory run = RunDirectory.create("{}");
    try {
      assertEquals(
          "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(run.root())));
      assertARequestArrives(run.plan(), Optional.of(TransferSecret.read(run.transferSecret())));
    } finally {
      run.delete();
    }
  }

  private static void assertARequestArrives(Path plan, Optional<TransferSecret> required)
      throws IOException {
    try (Listener node = Listener.onLoopback(0, required)) {
      Endpoint endpoint =
          TransferPorts.of(plan, Map.of("node", node.port())).values().iterator().next();
      try (var client = new TransferConnection(endpoint.connect(MILLIS_MAX), MILLIS_MAX)) {
        client.writeLine(TransferProtocol.COPY);
        try (var server = new TransferConnection(node.accept(), MILLIS_MAX)) {
          assertEquals(TransferProtocol.COPY, server.readLine());
        }
      }
    }
  }
}
