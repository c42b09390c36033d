package dev.dedalus.operator.build;

import dev.dedalus.admin.health.ProcessHealth;
import dev.dedalus.admin.transfer.TransferProtocol;

/**
 * The ports of nodes and routers. They are the same in every pod, so addresses are known in
 * advance.
 */
public final class Ports {
  /** Where peers connect. */
  public static final int PEERS = 7400;

  /** Where other pods fetch the files of a state transfer. */
  public static final int DATA = TransferProtocol.DATA_PORT;

  /** Where clients connect to routers. */
  public static final int CLIENTS = 8080;

  /** Health and metrics. */
  public static final int HEALTH = ProcessHealth.POD_PORT;

  private Ports() {}
}
