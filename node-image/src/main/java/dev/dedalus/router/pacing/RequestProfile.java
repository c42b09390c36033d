package dev.dedalus.router.pacing;

/**
 * The facts about a type of request that follow from its declaration.
 *
 * @param stored whether the program stores the answers, as a service that answers promptly does
 * @param variableReply whether a small request can have a large reply
 * @param requestWeight the factor by which a request is larger in a node than on the wire
 * @param replyWeight the same factor for its replies
 */
public record RequestProfile(
    boolean stored, boolean variableReply, int requestWeight, int replyWeight) {

  /** Whether the number of requests in flight has a limit, which starts low. */
  boolean startsSlowly() {
    return stored || variableReply;
  }
}
