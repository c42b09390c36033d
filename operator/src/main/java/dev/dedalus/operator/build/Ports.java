package dev.dedalus.operator.build;

import dev.dedalus.admin.health.ProcessHealth;
import dev.dedalus.admin.transfer.TransferProtocol;

/** Ports of nodes and routers: the same in every pod, so that addresses are known beforehand. */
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
