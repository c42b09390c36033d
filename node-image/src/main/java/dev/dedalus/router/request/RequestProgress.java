package dev.dedalus.router.request;

import org.jspecify.annotations.Nullable;

/** The {@link RequestState} of one request, with all its transitions. */
final class RequestProgress {
  private static final int NONE = -1;

  private RequestState state = RequestState.DONE;
  private boolean wasSent;
  private boolean isAnswered;
  private Answer.@Nullable Refused error;
  private long ticket;
  private int successor;

  boolean is(RequestState expected) {
    return state == expected;
  }

  boolean isAtNodes() {
    return state.isAtNodes();
  }

  /** Whether an attempt may have taken effect, so that no refusal may deny it. */
  boolean mayHaveTakenEffect() {
    return wasSent || state == RequestState.FORWARDED;
  }

  /** Whether a node has answered, with a reply or an error. */
  boolean isAnswered() {
    return isAnswered;
  }

  /** Returns the error of a failing request, and null for any other. */
  Answer.@Nullable Refused error() {
    return error;
  }

  /** Returns the ticket of a forwarded request, and 0 for any other. */
  long ticket() {
    return state == RequestState.FORWARDED ? ticket : 0;
  }

  /** Returns the number of the router of the next plan that got the last attempt, or -1. */
  int successor() {
    return successor;
  }

  void admit() {
    enter(RequestState.ADMITTED);
    wasSent = false;
    isAnswered = false;
    error = null;
    successor = NONE;
  }

  void queue() {
    enter(RequestState.QUEUED);
  }

  void awaitCredit() {
    enter(RequestState.AWAITING_CREDIT);
  }

  void send() {
    enter(RequestState.SENT);
    wasSent = true;
  }

  /** Records an answer, which can also be to an earlier request with the same id. */
  void answer() {
    isAnswered = true;
  }

  /** Holds the request. The outcome of its current attempt, if any, stays unknown. */
  void hold() {
    wasSent = mayHaveTakenEffect();
    enter(RequestState.HELD);
  }

  /** Holds a forwarded request that the successor has not sent. */
  void holdRefused() {
    enter(RequestState.HELD);
  }

  void forward(int to, long withTicket) {
    enter(RequestState.FORWARDED);
    successor = to;
    ticket = withTicket;
  }

  void fail(Answer.Refused with) {
    enter(RequestState.FAILING);
    error = with;
  }

  void end() {
    enter(RequestState.DONE);
  }

  private void enter(RequestState next) {
    assert next.canFollow(state) : next + " after " + state;
    state = next;
  }
}
