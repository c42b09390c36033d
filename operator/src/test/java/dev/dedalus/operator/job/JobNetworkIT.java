package dev.dedalus.operator.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.dedalus.admin.transfer.DataLink;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.FileServer;
import dev.dedalus.admin.transfer.OfferedFile;
import dev.dedalus.admin.transfer.TransferConnection;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class JobNetworkIT {
  private static DataNetwork network() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    return JobNetwork.create(
        new InetSocketAddress(loopback, 0), Optional.of(loopback.getHostAddress()));
  }

  @Test
  void aJobsKeyServesBothEndsOfALinkAndNoOtherJobHasIt() throws IOException {
    OfferedFile file =
        new OfferedFile() {
          @Override
          public long size() {
            return 1;
          }

          @Override
          public void copy(long offset, int length, OutputStream to) throws IOException {
            to.write(7);
          }
        };
    DataNetwork receiver = network();
    DataNetwork other = network();
    try (FileServer server = new FileServer(network())) {
      DataLink link = server.grant(receiver.fingerprint(), file);
      assertThrows(IOException.class, () -> link.open(other));
      try (TransferConnection connection = link.open(receiver)) {
        byte[] window = new byte[1];
        assertEquals(1, connection.readWindow(1, 0, window));
        assertEquals(7, window[0]);
      }
    }
  }
}
