package dev.dedalus.testcluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Finds ports on loopback that nothing listens on. */
public final class FreePorts {
  private FreePorts() {}

  /** Returns distinct ports that the system assigns. */
  public static List<Integer> any(int count) {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      try {
        while (sockets.size() < count) {
          sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }
        return sockets.stream().map(ServerSocket::getLocalPort).toList();
      } finally {
        for (ServerSocket socket : sockets) {
          socket.close();
        }
      }
    } catch (IOException e) {
      throw new TestClusterException("cannot find a free port: " + e.getMessage(), e);
    }
  }
}
