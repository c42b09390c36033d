package dev.dedalus.cli.local;

import dev.dedalus.admin.transfer.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Transfers the state of another running cluster to the nodes of a cluster that is starting. */
public interface MigrationSource {
  /** The 12-character id of the migration, which the new nodes are told to wait for. */
  String id();

  /** The names of the new nodes that wait for state. */
  Set<String> nodes();

  /** Whether clients use the old cluster, so that the new processes should warm up first. */
  boolean hasTraffic();

  /**
   * Copies the bulk of the state to the waiting nodes, while the other processes of the new cluster
   * start. Afterwards the nodes lack only the changes made since the copy began.
   *
   * @param waiting the state transfer port of each node, by name
   * @throws IOException if the copy failed; the new cluster then stops
   */
  void prepare(Map<String, Endpoint> waiting) throws IOException;

  /**
   * Performs the cutover, once all new processes have started. Returns when the new nodes run, and
   * the old routers forward their requests.
   *
   * @param routers the peer address of each new router, beginning with router 0
   * @throws IOException if the cutover failed; the new cluster then stops
   */
  void cutOver(List<String> routers) throws IOException;
}
