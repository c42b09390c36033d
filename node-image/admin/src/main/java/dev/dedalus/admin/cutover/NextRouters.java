package dev.dedalus.admin.cutover;

import java.util.List;

/**
 * The routers of the next plan.
 *
 * @param addresses the peer port of each router as {@code host:port}, beginning with router 0
 */
public record NextRouters(String planHash, List<String> addresses) {
  public NextRouters {
    addresses = List.copyOf(addresses);
  }

  /** Returns the lines that tell an old router to connect to these routers. */
  String command() {
    return ControlProtocol.SUCCESSORS
        + " "
        + planHash
        + " "
        + addresses.size()
        + "\n"
        + String.join("\n", addresses);
  }
}
