package dev.dedalus.cutover;

import dev.dedalus.admin.cutover.ControlProtocol;
import dev.dedalus.admin.transfer.TransferConnection;
import dev.dedalus.transport.address.HostHints;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The commands that nodes and routers have in common.
 *
 * @param others executes all other commands
 */
public record ProcessCommands(Commands others, NetworkWarmUp warmUp, HostHints hints)
    implements Commands {
  private static final int HOST_LENGTH_MAX = 253;

  /** Adds these commands to those of a control port. */
  public static Supplier<Commands> addTo(
      Supplier<Commands> others, NetworkWarmUp warmUp, HostHints hints) {
    return () -> new ProcessCommands(others.get(), warmUp, hints);
  }

  @Override
  public long highestAttempt() {
    return others.highestAttempt();
  }

  @Override
  public void execute(String word, String arguments, TransferConnection connection)
      throws IOException {
    switch (word) {
      case ControlProtocol.WARM -> warmUp.runOnceAndLog();
      case ControlProtocol.HOSTS -> hints.replace(readHosts(arguments, connection));
      default -> others.execute(word, arguments, connection);
    }
  }

  private static Map<String, String> readHosts(String arguments, TransferConnection connection)
      throws IOException {
    long count = TransferConnection.number(arguments, "");
    if (count > ControlProtocol.HOSTS_MAX) {
      throw new IOException("expected at most " + ControlProtocol.HOSTS_MAX + " hosts");
    }
    Map<String, String> hosts = new HashMap<>();
    for (long line = 1; line <= count; line++) {
      String[] words = connection.readLine().split(" ", 2);
      if (words.length < 2
          || words[0].length() > HOST_LENGTH_MAX
          || NetUtil.createByteArrayFromIpAddressString(words[1]) == null) {
        throw new IOException("line " + line + " is not a host name and an IP address");
      }
      hosts.put(words[0], words[1]);
    }
    return hosts;
  }

  @Override
  public void disconnected() {
    others.disconnected();
  }
}
