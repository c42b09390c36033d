package dev.dedalus.admin.cutover;

/**
 * The words of the line protocol on the control port of nodes and routers
 * (docs/internals/migration.md). A process answers each command with {@link #DONE} and the
 * command's word, or with a failure. The words are a released wire format.
 */
public final class ControlProtocol {
  /** The port in a pod. The image sets it with {@code -Ddedalus.control.port}. */
  public static final int POD_PORT = 9402;

  /** The first command. A node's answer ends with the highest attempt that it knows. */
  public static final String HELLO = "hello";

  /** Both: run the network's code until it is compiled, unless that has happened. */
  public static final String WARM = "warm";

  /** Both: prefer IP addresses to DNS for a while. The number of lines {@code HOST IP} follows. */
  public static final String HOSTS = "hosts";

  /** The limit of the lines of {@link #HOSTS}. */
  public static final int HOSTS_MAX = 8_192;

  /** Node: run no further step, also after a restart. A {@link FenceId} follows. */
  public static final String FENCE = "fence";

  /** Node: lift and refuse every fence up to the {@link FenceId} that follows. */
  public static final String LIFT = "lift";

  /** Router: connect to the next plan. Its hash and the number of address lines follow. */
  public static final String SUCCESSORS = "successors";

  /** Router: queue new requests. The longest duration of the hold follows, in milliseconds. */
  public static final String HOLD = "hold";

  /** Router: end the hold, and send the queued requests to the own nodes. */
  public static final String RESUME = "resume";

  /** Router: send all requests to the next plan from now on. */
  public static final String FORWARD = "forward";

  /** Router: answer once the requests that were in flight at this command have ended. */
  public static final String AWAIT = "await";

  /** Router: bind the client port, if the router was started without it. */
  public static final String LISTEN = "listen";

  /** The beginning of the answer to a command that has succeeded. */
  public static final String DONE = "done ";

  /** The beginning of the answer to a command that has failed. Its word and the reason follow. */
  public static final String FAILED = "failed ";

  private ControlProtocol() {}
}
