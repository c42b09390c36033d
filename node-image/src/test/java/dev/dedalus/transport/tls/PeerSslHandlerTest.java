package dev.dedalus.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.certificates.TestAuthority;
import dev.dedalus.transport.WireProgram;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerSslHandlerTest {
  @Test
  void limitsTheInputWhileAHandshakeWaitsForItsThread(@TempDir Path parent) throws IOException {
    TestAuthority authority = TestAuthority.create("ca");
    Credentials credentials =
        new TestCredentials(parent, WireProgram.placement(), "router-0", authority, "d")
            .tls()
            .orElseThrow()
            .current();
    ByteBuffer hello = ByteBuffer.allocate(32 * 1024);
    credentials.engine(true).wrap(ByteBuffer.allocate(0), hello);
    int helloBytes = hello.flip().remaining();
    EmbeddedChannel server =
        new EmbeddedChannel(new PeerSslHandler(credentials.engine(false), _ -> {}));
    server.writeInbound(Unpooled.wrappedBuffer(hello));
    server.writeInbound(Unpooled.wrappedBuffer(new byte[64 * 1024 - helloBytes]));
    SSLException failure =
        assertThrows(
            SSLException.class, () -> server.writeInbound(Unpooled.wrappedBuffer(new byte[1])));
    assertEquals("the handshake is larger than 65536 bytes", failure.getMessage());
    server.finishAndReleaseAll();
  }
}
