package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Endpoint;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Records connections in version 2 of the copy protocol, without what differs between runs. */
final class Version2Transcript {
  /** Matches adjacent files whose blocks each fill one sector, as in a transfer of few rows. */
  private static final String FILE = "(?s)(DLOG.{508})+";

  private final List<Connection> connections = new CopyOnWriteArrayList<>();

  private record Connection(String role, RecordedStream stream) {
    String text() {
      return "# " + role + "\n" + lines("> ", stream.sent) + lines("< ", stream.received);
    }
  }

  /** Returns the same endpoints, and records the connections to one node. */
  Map<String, Endpoint> record(String role, Map<String, Endpoint> endpoints, String name) {
    Endpoint node = Objects.requireNonNull(endpoints.get(name));
    Map<String, Endpoint> recorded = new TreeMap<>(endpoints);
    recorded.put(name, millisMax -> record(role, node.connect(millisMax)));
    return recorded;
  }

  ByteStream record(String role, ByteStream stream) {
    RecordedStream recorded = new RecordedStream(stream);
    connections.add(new Connection(role, recorded));
    return recorded;
  }

  /** Returns each distinct connection: first the lines to the node, then those from it. */
  String text() {
    return connections.stream()
        .map(Connection::text)
        .distinct()
        .sorted()
        .collect(Collectors.joining());
  }

  /** Leaves out the keep-alive lines of a slow machine. */
  private static String lines(String direction, ByteArrayOutputStream bytes) {
    return bytes
        .toString(StandardCharsets.ISO_8859_1)
        .replaceAll(FILE, "FILES\n")
        .lines()
        .filter(line -> !line.equals("wait"))
        .map(line -> line.replaceAll("\\b[0-9a-f]{64}\\b", "FINGERPRINT"))
        .map(line -> line.replaceAll("\\b[0-9a-f]{32}\\b", "TICKET"))
        .map(line -> line.replaceAll("(127\\.0\\.0\\.1|0:0:0:0:0:0:0:1)([ :])[0-9]+", "HOST$2PORT"))
        .map(line -> direction + line + "\n")
        .collect(Collectors.joining());
  }
}
