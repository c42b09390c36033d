package dev.dedalus.cost;

/**
 * The coefficients of the cost model for one machine, in microseconds of one core.
 *
 * @param batchMicros a socket read or write, with its share of a step
 * @param messageMicros a message that a node receives or sends
 * @param gateMicros the additional cost of a message through a gate, at each end
 * @param byteMicros a byte of a message, at each end
 * @param rowMicros a derived row of each kind
 * @param tickMicros a tick, without its rows
 * @param loggedMicros a row in the WAL
 * @param forceMicros the fsyncs of a node for one batch of requests
 * @param routerMessageMicros a message that a router receives or sends, on either side
 * @param httpCallMicros the additional cost of a single HTTP call over a binary request
 * @param outstanding the requests in a batch when pipelining clients saturate the unoptimized
 *     program
 * @param skew the load of a part's busiest partition, relative to an even share
 * @param dividesFsyncs whether partitions divide the cost of fsyncs, as in the plans of release 2
 * @param components the calibrated costs of one program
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
    boolean dividesFsyncs,
    ComponentCosts components,
    CostFactors factors) {

  /** The limit on the partitions of a part, which is the number of key slots. */
  public static final int NODES_MAX = 4096;

  /** An HTTP call consists mostly of a socket read and a socket write. */
  private static final double BATCHES_PER_HTTP_CALL = 2;

  /**
   * The default profile, measured on two virtual cores (docs/internals/planner.md). A plan depends
   * more on the ratios of the coefficients than on their values.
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
        false,
        ComponentCosts.NONE,
        CostFactors.NONE);
  }

  /**
   * Creates a profile from one cost for facts and one for messages. Other rows, ticks and gates
   * keep their ratios from the shipped profile.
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
   * Returns this profile with the costs of nodes and routers multiplied by factors.
   *
   * @param busiest the load of the busiest partition, relative to an even share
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
        dividesFsyncs,
        components,
        factors);
  }

  /** Returns the same prices with other corrections. */
  public MachineProfile withFactors(CostFactors others) {
    return copy(messageMicros, dividesFsyncs, components, others);
  }

  /** Returns the same prices with the calibrated costs of a program. */
  public MachineProfile withComponents(ComponentCosts others) {
    return copy(messageMicros, dividesFsyncs, others, factors);
  }

  /** Returns the same prices with {@link #dividesFsyncs}. */
  public MachineProfile dividingFsyncs() {
    return copy(messageMicros, true, components, factors);
  }

  /** Returns the factor of a component's costs, except those of batches. */
  public double marginalFactor(String component) {
    return factors.of(component) * components.marginal().of(component);
  }

  /** Returns the factor of a component's costs for batches. */
  public double fixedFactor(String component) {
    return factors.of(component) * components.fixed().of(component);
  }

  /** Returns the profile of a router, whose messages have their own cost. */
  public MachineProfile ofRouters() {
    return copy(routerMessageMicros, dividesFsyncs, components, factors);
  }

  private MachineProfile copy(
      double message, boolean divides, ComponentCosts calibrated, CostFactors corrections) {
    return new MachineProfile(
        batchMicros,
        message,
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
        divides,
        calibrated,
        corrections);
  }
}
