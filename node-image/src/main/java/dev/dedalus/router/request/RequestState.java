package dev.dedalus.router.request;

/**
 * Where a request is on its way through its home router. A request can end in any state.
 *
 * <pre>
 * ADMITTED -> QUEUED -> AWAITING_CREDIT -> SENT
 *     |          |           | ^            |
 *     +----------+---------> HELD <---------+
 *                            | ^
 *                         FORWARDED
 * </pre>
 */
enum RequestState {
  /** It has its reservation, and no destination has it yet. */
  ADMITTED,
  /** It waits in {@link RequestPacing}. */
  QUEUED,
  /** It waits in {@link QuotaAdmission}. */
  AWAITING_CREDIT,
  /** A node of this plan has it. */
  SENT,
  /** It waits in the {@link Cutover}, for the end of a hold or for a router of the next plan. */
  HELD,
  /** A router of the next plan has it. */
  FORWARDED,
  /** Its error is known, and will be reported at a later tick. */
  FAILING,
  /** Its object can be reused. */
  DONE;

  boolean canFollow(RequestState before) {
    return switch (this) {
      case ADMITTED -> before == DONE;
      case QUEUED -> before == ADMITTED || before == HELD;
      case AWAITING_CREDIT -> before == ADMITTED || before == QUEUED || before == HELD;
      case SENT -> before == AWAITING_CREDIT;
      case HELD -> before != FAILING && before != DONE;
      case FORWARDED -> before == HELD;
      case FAILING -> before == QUEUED || before.isAtNodes();
      case DONE -> before != DONE;
    };
  }

  /** Whether {@link NodeDelivery} has the request. */
  boolean isAtNodes() {
    return this == AWAITING_CREDIT || this == SENT;
  }
}
