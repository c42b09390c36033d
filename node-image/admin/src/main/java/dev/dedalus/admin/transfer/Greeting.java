package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a coordinator's connection, at which both ends settle the protocol's version.
 *
 * @param hasWindows whether the connection has version 2
 * @param fingerprint identifies the node's certificate, if the node can connect to other pods
 */
public record Greeting(
    TransferConnection connection, boolean hasWindows, Optional<String> fingerprint) {
  private static final Pattern ANSWER =
      Pattern.compile(TransferProtocol.VERSION_2 + "(?: (\\S+))?");

  /** Connects with version 1, which every node speaks. */
  static Greeting version1(Endpoint endpoint, int connectMillisMax, int silenceMillisMax)
      throws IOException {
    return new Greeting(
        new TransferConnection(endpoint.connect(connectMillisMax), silenceMillisMax),
        false,
        Optional.empty());
  }

  /**
   * Connects with version 2. A node of an earlier release ends that connection, and gets another.
   *
   * @throws SocketTimeoutException if the node is silent
   */
  static Greeting latest(Endpoint endpoint, int connectMillisMax, int silenceMillisMax)
      throws IOException {
    TransferConnection connection =
        version1(endpoint, connectMillisMax, silenceMillisMax).connection();
    try {
      connection.writeLine(TransferProtocol.VERSION_2);
      Matcher answer = ANSWER.matcher(connection.readLine());
      if (answer.matches()) {
        return new Greeting(connection, true, Optional.ofNullable(answer.group(1)));
      }
    } catch (SocketTimeoutException silent) {
      connection.close();
      throw silent;
    } catch (IOException closed) {
      // The next connection shows whether the node is running.
    }
    connection.close();
    return version1(endpoint, connectMillisMax, silenceMillisMax);
  }

  /** Answers a connection's first line on a node if it asks for version 2, and returns whether. */
  public static boolean answer(
      String line, TransferConnection connection, Optional<DataNetwork> network)
      throws IOException {
    if (!line.equals(TransferProtocol.VERSION_2)) {
      return false;
    }
    connection.writeLine(line + network.map(own -> " " + own.fingerprint()).orElse(""));
    return true;
  }
}
