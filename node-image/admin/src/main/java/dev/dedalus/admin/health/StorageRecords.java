package dev.dedalus.admin.health;

/**
 * The names in the directory that records, outside the nodes' volumes, which nodes have started and
 * which losses an administrator has accepted. Only the existence of a file matters. Nodes read the
 * directory; the operator or the local cluster writes it.
 */
public final class StorageRecords {
  /** The environment variable that names the directory. The directory need not exist. */
  public static final String VARIABLE = "DEDALUS_STORAGE_RECORDS";

  /** The variable that names a file without which a node must not start on an empty volume. */
  public static final String REQUIRED_VARIABLE = "DEDALUS_REQUIRED_RECORD";

  private StorageRecords() {}

  /** The file that says that a node, such as {@code replica-0-0}, has had a WAL. */
  public static String started(String node) {
    return "started." + node;
  }

  /** The file that lets a node continue despite the loss with this ID. */
  public static String accepted(String lossId) {
    return "accept." + lossId;
  }
}
