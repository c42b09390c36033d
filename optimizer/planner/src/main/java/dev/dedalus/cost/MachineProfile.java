package dev.dedalus.cost;

/**
 * What things cost on a machine, in microseconds of one core.
 *
 * @param batchMicros a read or write of a socket, with its share of a step
 * @param messageMicros a message that a node takes from its connections, or hands to them
 * @param gateMicros what it costs more if it goes through a gate, at either end
 * @param byteMicros a byte of a message, at either end
 * @param rowMicros a row of each kind that a rule derives
 * @param tickMicros a tick, without the rows in it
 * @param loggedMicros a row that a node writes to its log
 * @param forceMicros all that a node does to force its log to disk while the requests that are
 *     under way come by once
 * @param routerMessageMicros a message that a router takes or hands on, from or to either side
 * @param httpCallMicros what a single HTTP call costs a router beyond a binary request
 * @param outstanding requests that are under way at once, and share batches
 * @param skew how much more the busiest partition of a part gets than an even share; 1: nothing
 * @param factors the corrections for one program, which a profile's file does not hold
 */
public record MachineProfile(
    double batchMicros,
    double messageMicros,
    double gateMicros,
    double byteMicros,
    RowKindVector rowMicros,
    double tickMicros,
    double loggedMicros,
    double forceMicros,
    double routerMessageMicros,
    double httpCallMicros,
    int outstanding,
    double skew,
    CostFactors factors) {
  /** An HTTP call consists mostly of a socket read and a socket write. */
  private static final double BATCHES_PER_HTTP_CALL = 2;

  /**
   * Measured on two virtual cores, for planning where nothing else was measured:
   * docs/internals/planner.md says how. Plans need how much more one thing costs than another, less
   * how much.
   */
  public static final MachineProfile SHIPPED =
      new MachineProfile(
          17.5,
          0.26,
          1.0,
          0.0018,
          new RowKindVector(0.27, 0.05, 0.54, 1.6),
          0.65,
          0.4,
          300,
          0.3,
          httpCallMicros(17.5),
          300,
          1);

  /** Creates a profile without corrections. */
  public MachineProfile(
      double batchMicros,
      double messageMicros,
      double gateMicros,
      double byteMicros,
      RowKindVector rowMicros,
      double tickMicros,
      double loggedMicros,
      double forceMicros,
      double routerMessageMicros,
      double httpCallMicros,
      int outstanding,
      double skew) {
    this(
        batchMicros,
        messageMicros,
        gateMicros,
        byteMicros,
        rowMicros,
        tickMicros,
        loggedMicros,
        forceMicros,
        routerMessageMicros,
        httpCallMicros,
        outstanding,
        skew,
        CostFactors.NONE);
  }

  /**
   * A profile that knows one kind of fact and one of message: other rows, ticks and gates cost as
   * many times as much as they do in the shipped one.
   */
  public MachineProfile(
      double batchMicros,
      double messageMicros,
      double byteMicros,
      double factMicros,
      double loggedMicros,
      double forceMicros,
      double routerMessageMicros,
      int outstanding,
      double skew) {
    this(
        batchMicros,
        messageMicros,
        SHIPPED.gateMicros * messageMicros / SHIPPED.messageMicros,
        byteMicros,
        SHIPPED.rowMicros.times(factMicros / SHIPPED.rowMicros.passing()),
        SHIPPED.tickMicros * factMicros / SHIPPED.rowMicros.passing(),
        loggedMicros,
        forceMicros,
        routerMessageMicros,
        httpCallMicros(batchMicros),
        outstanding,
        skew);
  }

  /** Estimates the price of an HTTP call from that of a socket operation. */
  static double httpCallMicros(double batchMicros) {
    return BATCHES_PER_HTTP_CALL * batchMicros;
  }

  /**
   * The same where nodes and routers cost so many times as much.
   *
   * @param busiest how much more than an even share the busiest partition gets
   */
  public MachineProfile times(double nodes, double routers, double busiest) {
    return new MachineProfile(
        nodes * batchMicros,
        nodes * messageMicros,
        nodes * gateMicros,
        nodes * byteMicros,
        rowMicros.times(nodes),
        nodes * tickMicros,
        nodes * loggedMicros,
        nodes * forceMicros,
        routers * routerMessageMicros,
        routers * httpCallMicros,
        outstanding,
        busiest,
        factors);
  }

  /** Returns the same prices with other corrections. */
  public MachineProfile withFactors(CostFactors others) {
    return new MachineProfile(
        batchMicros,
        messageMicros,
        gateMicros,
        byteMicros,
        rowMicros,
        tickMicros,
        loggedMicros,
        forceMicros,
        routerMessageMicros,
        httpCallMicros,
        outstanding,
        skew,
        others);
  }

  /** The prices of a router: its messages are not a node's. */
  public MachineProfile ofRouters() {
    return new MachineProfile(
        batchMicros,
        routerMessageMicros,
        gateMicros,
        byteMicros,
        rowMicros,
        tickMicros,
        loggedMicros,
        forceMicros,
        routerMessageMicros,
        httpCallMicros,
        outstanding,
        skew,
        factors);
  }
}
