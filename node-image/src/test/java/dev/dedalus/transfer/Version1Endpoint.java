package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.ByteStream;
import dev.dedalus.admin.transfer.Endpoint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A node that does not know version 2 of the copy protocol, because that request reaches it as an
 * unknown word. All other connections are recorded.
 */
final class Version1Endpoint implements Endpoint {
  private final Endpoint node;
  private final List<Recording> connections = new CopyOnWriteArrayList<>();

  Version1Endpoint(Endpoint node) {
    this.node = node;
  }

  static Map<String, Endpoint> of(Map<String, Endpoint> nodes) {
    Map<String, Endpoint> earlier = new TreeMap<>();
    nodes.forEach((name, node) -> earlier.put(name, new Version1Endpoint(node)));
    return earlier;
  }

  @Override
  public ByteStream connect(int millisMax) throws IOException {
    Recording connection = new Recording(node.connect(millisMax));
    connections.add(connection);
    return connection;
  }

  /** Returns the lines of each connection: first those to the node, then those from it. */
  String transcript() {
    StringBuilder text = new StringBuilder();
    for (Recording connection : connections) {
      text.append("connect\n");
      append(text, "> ", connection.sent);
      append(text, "< ", connection.received);
    }
    return text.toString();
  }

  /** Leaves out the bytes that follow a size, and the keep-alive lines of a slow machine. */
  private static void append(StringBuilder text, String direction, ByteArrayOutputStream bytes) {
    String rest = bytes.toString(StandardCharsets.ISO_8859_1);
    for (int at = 0; at < rest.length(); ) {
      String line = rest.substring(at, rest.indexOf('\n', at));
      if (!line.equals("wait")) {
        text.append(direction).append(line).append('\n');
      }
      at += line.length() + 1;
      at += line.startsWith("bytes ") ? Integer.parseInt(line.substring("bytes ".length())) : 0;
    }
  }

  private final class Recording extends RecordedStream {
    Recording(ByteStream stream) {
      super(stream);
    }

    @Override
    void send(OutputStream out, byte[] bytes, int from, int length) throws IOException {
      if (new String(bytes, from, length, StandardCharsets.ISO_8859_1).equals("version 2\n")) {
        connections.remove(this);
        out.write("unknown\n".getBytes(StandardCharsets.UTF_8));
      } else {
        super.send(out, bytes, from, length);
      }
    }
  }
}
