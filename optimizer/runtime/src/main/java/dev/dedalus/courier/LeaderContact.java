package dev.dedalus.courier;

/** The leader of a shard, as far as its answers to a periodic message show. */
final class LeaderContact {
  /** After this many unanswered messages, a leader of any term counts. */
  private static final int UNANSWERED_MAX = 8;

  private long term;
  private int server = ServerLinks.ALL;
  private int unanswered;

  /**
   * Returns the receiver of the next periodic message: all servers, if the last one had no answer.
   */
  int ask() {
    unanswered = Math.min(unanswered + 1, UNANSWERED_MAX);
    return unanswered > 1 ? ServerLinks.ALL : server;
  }

  /** Records an answer, unless it comes from an earlier leader. */
  boolean accept(long ofTerm, long ofServer) {
    if (ofTerm < term && !isLost()) {
      return false;
    }
    term = ofTerm;
    server = (int) ofServer;
    unanswered = 0;
    return true;
  }

  boolean isLost() {
    return unanswered == UNANSWERED_MAX;
  }

  long term() {
    return term;
  }

  int server() {
    return server;
  }
}
