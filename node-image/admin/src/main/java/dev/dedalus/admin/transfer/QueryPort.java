package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A node's second port for the copy protocol, whose clients never displace another one. Its first
 * line says whether the node is free.
 */
public final class QueryPort {
  /** The port in a pod. */
  public static final int POD_PORT = 9403;

  /**
   * The system property that sets the port. With 0, the node records a free one in its {@link
   * #file}.
   */
  public static final String PROPERTY = "dedalus.query.port";

  private static final String FREE = "free\n";
  private static final String BUSY = "busy\n";

  private QueryPort() {}

  /**
   * Returns the file in which a local node records its port, given the plan in its run directory.
   */
  public static Path file(Path plan, String node) {
    return plan.resolveSibling(node + ".query-port");
  }

  /** Sends a node's first line. */
  public static void greet(ByteStream client, boolean isFree) throws IOException {
    client.out().write((isFree ? FREE : BUSY).getBytes(StandardCharsets.UTF_8));
  }

  /** Returns an endpoint whose connections have passed the first line. */
  public static Endpoint of(Endpoint port) {
    return millisMax -> {
      ByteStream stream = port.connect(millisMax);
      try {
        stream.setReadTimeout(millisMax);
        return switch (new String(stream.in().readNBytes(FREE.length()), StandardCharsets.UTF_8)) {
          case FREE -> stream;
          case BUSY ->
              throw new Endpoint.ForbiddenException(
                  "a backup, a migration or another query is copying it; try again later");
          default -> throw new IOException("it does not serve queries");
        };
      } catch (IOException refused) {
        stream.close();
        throw refused;
      }
    };
  }
}
