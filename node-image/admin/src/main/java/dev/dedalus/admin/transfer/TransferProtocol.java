package dev.dedalus.admin.transfer;

/**
 * The words of the line protocol in which a coordinator (the operator or the command line) copies
 * durable state out of a node and restores it into one. The words are a released wire format; see
 * docs/operate/backups.md.
 */
public final class TransferProtocol {
  /** The port that a node serves in a pod. The image sets it with {@code -Ddedalus.copy.port}. */
  public static final int POD_PORT = 9401;

  /** The port on which a pod serves files to other pods. See {@link FileServer}. */
  public static final int DATA_PORT = 7401;

  /** Coordinator: the first line, if the node has a {@link TransferSecret}. The secret follows. */
  static final String SECRET = "secret ";

  /** Coordinator: pause, and copy all durable rows. */
  public static final String COPY = "copy 1";

  /**
   * Coordinator: like {@link #COPY}, and also send a {@link CopyReport}. The names of the relations
   * to report follow, each after a space. Each later delta has a report too.
   */
  public static final String COPY_AND_REPORT = "copy and report 1";

  /** Node: it was ready while it was paused. */
  public static final String READY = "ready";

  /** Node: it was not ready while it was paused. The rest of the line is the reason. */
  public static final String UNREADY = "unready: ";

  /** Node: a shard, a relation, and the largest value of that relation's first column follow. */
  public static final String MAX = "max ";

  /** Coordinator: asks whether the process responds. A running node answers {@link #RUNS}. */
  public static final String PING = "ping";

  /** Coordinator: pause again, and copy the rows that changed since the previous copy. */
  public static final String COPY_CHANGES = "changes 1";

  /** Node: it is paused. */
  public static final String STANDS = "stands";

  /** Coordinator: resume after a pause, or start after a restore. */
  public static final String GO_ON = "go on";

  /** Node: it stayed paused until it was told to resume. */
  public static final String STOOD = "stood";

  /** Node: the copy is not complete yet. Coordinator: it still needs the copy. */
  public static final String WAIT = "wait";

  /** Either side: a file is ready. The rest of the line is its size in bytes. */
  public static final String BYTES = "bytes ";

  /** Node: the request failed. The rest of the line is the reason. */
  public static final String FAILED = "failed: ";

  /** Coordinator: asks how far the node is with a restore. The backup's id follows. */
  public static final String RESTORE = "restore ";

  /** Node: it is waiting for its rows. */
  public static final String WAITS = "waits";

  /** Node: its rows are durable, and it is waiting for {@link #GO_ON}. */
  public static final String KEPT = "kept";

  /**
   * Coordinator: the sources have other numbers of logical nodes, and the node must skip rows that
   * name a removed node. The node repeats the word.
   */
  public static final String RESIZE = "resize";

  /**
   * Coordinator: the node must skip the relations whose names follow, separated by spaces. A long
   * list takes several lines.
   */
  public static final String DISCARD = "discard ";

  /**
   * Coordinator: the rows of a relation go to another table. The qualified name of the relation and
   * the name of the table follow. Then comes, for each column of the table, its index in the old
   * rows, or -1 for its default.
   */
  public static final String CONVERT = "convert ";

  /** Coordinator: like {@link #CONVERT}, but the row after {@code with} replaces the old rows. */
  public static final String REPLACE = "replace ";

  /**
   * Coordinator: like {@link #CONVERT}, with the number of the table's {@code converts} statement
   * before the indexes.
   */
  public static final String COMPUTE = "compute ";

  /**
   * Coordinator: a relation, a column of its new table that must not be due, and the index of its
   * former deadline or -1. The node repeats the line.
   */
  public static final String DEADLINE = "deadline ";

  /** Node: like {@link #FAILED}, because rows fail the check of a {@link #DEADLINE}. */
  public static final String DUE = "due ";

  /**
   * Coordinator: the component whose name follows has another number of logical nodes, and the
   * copies are those of its first old node.
   */
  public static final String CLONE = "clone ";

  /** Coordinator: the number of copies that follow. The node selects its own rows from them. */
  public static final String COPIES = "copies ";

  /** Coordinator: the backup omits the node, which must start as if it had lost its disk. */
  public static final String LOST = "lost";

  /** Coordinator: load the rows while the source nodes still run. The changes follow later. */
  public static final String LOAD = "load";

  /** Node: it has loaded its rows and needs only the changes. */
  public static final String LOADED = "loaded";

  /** Coordinator: one file of changes follows for each copy. */
  public static final String CHANGES = "changes";

  /** Node: it is running. */
  public static final String RUNS = "runs";

  /** Coordinator: there are no more requests. */
  public static final String BYE = "bye";

  /**
   * Coordinator: the {@link Greeting}, without which a node transfers no files. The node repeats
   * the words, and adds its certificate's fingerprint if it has a {@link DataNetwork}.
   */
  static final String VERSION_2 = "version 2";

  /** Receiver of a file: send the window that starts at the offset which follows. */
  static final String READ = "read ";

  /**
   * Coordinator: report the rows of a table up to a value, with each copy. See {@link RowWatch}.
   */
  static final String WATCH = "watch ";

  /** Node: a {@link WatchedRow} follows. */
  static final String ROW = "row ";

  /** Coordinator: let the process whose fingerprint follows read the copies over one connection. */
  public static final String GRANT = "grant ";

  /** Node: the granted {@link DataLink} follows. */
  public static final String LINK = "link ";

  /** Receiver: the first line of a direct connection. The ticket of its link follows. */
  static final String TICKET = "ticket ";

  /** Sender: the ticket is valid. */
  static final String GRANTED = "granted";

  /** Coordinator: instead of {@link #BYTES}, the size of a file and the link to it follow. */
  public static final String FETCH = "fetch ";

  /** Node: the number of bytes that it has fetched of the file follows. */
  public static final String FETCHED = "fetched ";

  /** Node: a direct connection is impossible or has failed. The rest of the line is the reason. */
  public static final String UNREACHABLE = "unreachable: ";

  private TransferProtocol() {}
}
