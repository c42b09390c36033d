package dev.dedalus.admin.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a coordinator's connection, at which both ends confirm the protocol's version. Only
 * a connection that transfers no files may omit it.
 *
 * @param fingerprint identifies the node's certificate, if the node can connect to other pods
 */
public record Greeting(TransferConnection connection, Optional<String> fingerprint) {
  /** A node's reason for refusing files on a connection without a greeting. */
  public static final String MISSING =
      "the client uses version 1 of the copy protocol; use a command or an operator of version 0.6.0 or later";

  private static final Pattern ANSWER =
      Pattern.compile(TransferProtocol.VERSION_2 + "(?: (\\S+))?");

  /** Connects without a greeting, in order to ask for a node's state or to release the node. */
  static Greeting omitted(Endpoint endpoint, int connectMillisMax, int silenceMillisMax)
      throws IOException {
    return new Greeting(
        new TransferConnection(endpoint.connect(connectMillisMax), silenceMillisMax),
        Optional.empty());
  }

  /**
   * Connects and greets a node.
   *
   * @throws SocketTimeoutException if the node is silent
   */
  static Greeting exchange(Endpoint endpoint, int connectMillisMax, int silenceMillisMax)
      throws IOException {
    TransferConnection connection =
        omitted(endpoint, connectMillisMax, silenceMillisMax).connection();
    try {
      connection.writeLine(TransferProtocol.VERSION_2);
      String line = readAnswer(connection);
      Matcher answer = ANSWER.matcher(line);
      if (!answer.matches()) {
        throw TransferConnection.unexpected("the node", line);
      }
      return new Greeting(connection, Optional.ofNullable(answer.group(1)));
    } catch (IOException failed) {
      connection.close();
      throw failed;
    }
  }

  private static String readAnswer(TransferConnection connection) throws IOException {
    try {
      return connection.readLine();
    } catch (EOFException closed) {
      throw new IOException(
          "it closed the connection; it is not running, or is older than version 0.6.0", closed);
    }
  }

  /** Answers a connection's first line on a node if it is the greeting, and returns whether. */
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
