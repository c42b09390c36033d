package dev.dedalus.cli.local;

import dev.dedalus.admin.transfer.PortReservation;
import dev.dedalus.process.PortAnnouncement;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Reserves the ports of a cluster that receive secrets, for as long as it runs. */
final class ReservedPorts implements Closeable {
  private final List<PortReservation> reservations = new ArrayList<>();

  void add(PortAnnouncement process, InetAddress clientAddress) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    add(loopback, OptionalInt.of(process.port()));
    add(loopback, process.copyPort());
    add(loopback, process.controlPort());
    add(clientAddress, process.clientPort());
  }

  private synchronized void add(InetAddress address, OptionalInt port) throws IOException {
    if (PortReservation.IS_SUPPORTED && port.isPresent()) {
      reservations.add(new PortReservation(new InetSocketAddress(address, port.getAsInt())));
    }
  }

  @Override
  public synchronized void close() throws IOException {
    while (!reservations.isEmpty()) {
      reservations.removeLast().close();
    }
  }
}
