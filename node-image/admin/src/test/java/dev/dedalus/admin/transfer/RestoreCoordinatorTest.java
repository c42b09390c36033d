package dev.dedalus.admin.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Conversion;
import dev.dedalus.value.Value.NodeValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestoreCoordinatorTest {
  private record Scripted(InputStream in, OutputStream out) implements ByteStream {
    @Override
    public void setReadTimeout(int millisMax) {}

    @Override
    public void close() {}
  }

  @Test
  void aNodeThatEndsTheGreetingGetsNoSecondConnection() {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    Endpoint old = millisMax -> new Scripted(InputStream.nullInputStream(), received);
    IOException refusal = assertThrows(IOException.class, () -> RestoreClient.open("a", old, "id"));
    assertTrue(String.valueOf(refusal.getMessage()).endsWith("older than version 0.6.0"));
    assertEquals("version 2\n", received.toString(StandardCharsets.UTF_8));
  }

  @Test
  void aNodeThatCannotBeReleasedDoesNotKeepTheOthersWaiting() {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    byte[] answers = "kept\nruns\n".getBytes(StandardCharsets.UTF_8);
    Endpoint waiting = millisMax -> new Scripted(new ByteArrayInputStream(answers), received);
    Endpoint failing =
        millisMax -> {
          throw new Endpoint.ForbiddenException("denied");
        };
    RestoreCoordinator coordinator =
        new RestoreCoordinator(
            "0123456789ab",
            new TreeMap<>(
                Map.of(
                    "a-0-0",
                    ShardHost.unsharded(new NodeValue("a", 0)),
                    "a-1-0",
                    ShardHost.unsharded(new NodeValue("a", 1)))),
            Map.of("a-0-0", failing, "a-1-0", waiting),
            Conversion.NONE);
    assertEquals("denied", assertThrows(IOException.class, coordinator::release).getMessage());
    assertTrue(received.toString(StandardCharsets.UTF_8).contains(TransferProtocol.GO_ON + "\n"));
  }
}
