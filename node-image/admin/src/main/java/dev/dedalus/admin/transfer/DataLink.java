package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The permission for one direct connection to a {@link FileServer}.
 *
 * @param fingerprint identifies the server's certificate
 * @param ticket a secret that the server accepts once
 */
public record DataLink(String host, int port, String fingerprint, String ticket) {
  private static final int CONNECT_MILLIS_MAX = 5_000;

  /** Shorter than a coordinator's patience with the receiver, which must report the failure. */
  private static final int SILENCE_MILLIS_MAX = 20_000;

  private static final Pattern WORDS = Pattern.compile("(\\S+) ([0-9]{1,5}) (\\S+) (\\S+)");
  private static final int PORT_MAX = 65_535;

  /**
   * Parses the result of {@link #words}.
   *
   * @throws IOException if the text is not a link
   */
  public static DataLink parse(String words) throws IOException {
    Matcher link = WORDS.matcher(words);
    if (!link.matches() || Integer.parseInt(link.group(2)) > PORT_MAX) {
      throw new IOException("expected a host, a port, a fingerprint and a ticket");
    }
    return new DataLink(
        link.group(1), Integer.parseInt(link.group(2)), link.group(3), link.group(4));
  }

  /** Returns the link as it appears in a line of the protocol. */
  public String words() {
    return host + " " + port + " " + fingerprint + " " + ticket;
  }

  /**
   * Connects, and spends the ticket. The connection then answers requests for windows.
   *
   * @throws IOException if the server is unreachable, or either end rejects the other
   */
  public TransferConnection open(DataNetwork network) throws IOException {
    ByteStream stream = network.connect(this, CONNECT_MILLIS_MAX);
    try {
      TransferConnection connection = new TransferConnection(stream, SILENCE_MILLIS_MAX);
      connection.writeLine(TransferProtocol.TICKET + ticket);
      String answer = connection.readLine();
      if (!answer.equals(TransferProtocol.GRANTED)) {
        throw TransferConnection.unexpected(toString(), answer);
      }
      return connection;
    } catch (IOException refused) {
      stream.close();
      throw refused;
    }
  }

  /** Returns the address, without the secret. */
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
