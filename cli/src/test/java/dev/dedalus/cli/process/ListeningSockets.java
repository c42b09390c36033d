package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the listening TCP sockets of processes from the tables of the Linux kernel. */
final class ListeningSockets {
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
  private static final String LISTEN = "0A";

  private ListeningSockets() {}

  /** Returns the IP address of each port. */
  static Map<Integer, String> of(List<ProcessHandle> processes) throws IOException {
    assumeTrue(Files.exists(TABLES.getFirst()), "only Linux has /proc/net/tcp");
    Set<String> descriptors = descriptors(processes);
    Map<Integer, String> addresses = new TreeMap<>();
    for (Path table : TABLES.stream().filter(Files::exists).toList()) {
      for (String line : Files.readAllLines(table)) {
        String[] columns = line.strip().split(" +", -1);
        if (columns[3].equals(LISTEN) && descriptors.contains("socket:[" + columns[9] + "]")) {
          String[] local = columns[1].split(":", -1);
          addresses.put(Integer.parseInt(local[1], 16), address(local[0]));
        }
      }
    }
    return addresses;
  }

  private static Set<String> descriptors(List<ProcessHandle> processes) throws IOException {
    Set<String> targets = new HashSet<>();
    for (ProcessHandle process : processes) {
      try (Stream<Path> links = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
        for (Path link : links.toList()) {
          try {
            targets.add(Files.readSymbolicLink(link).toString());
          } catch (NoSuchFileException closed) {
            // A listening socket stays open.
          }
        }
      }
    }
    return targets;
  }

  /** The kernel prints an address as 32-bit words in the host's byte order. */
  private static String address(String hex) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at < hex.length(); at += 8) {
      bytes.putInt(Integer.parseUnsignedInt(hex, at, at + 8, 16));
    }
    return InetAddress.getByAddress(bytes.array()).getHostAddress();
  }
}
