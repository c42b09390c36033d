package dev.dedalus.simulation;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;

/**
 * A client's request from its first attempt to its first reply. {@link History#send} makes the
 * attempts.
 */
public final class Call {
  private final Fact request;
  private final Optional<NodeValue> to;
  private final List<String> replies;
  private Optional<Fact> reply = Optional.empty();

  Call(Fact request, Optional<NodeValue> to, List<String> replies) {
    this.request = request;
    this.to = to;
    this.replies = replies;
  }

  /** Returns the request, with the client as its first column. */
  public Fact request() {
    return request;
  }

  /** Returns the receiver, if the client has chosen one for all attempts. */
  public Optional<NodeValue> to() {
    return to;
  }

  /** Returns the first reply, with the client as its first column. */
  public Optional<Fact> reply() {
    return reply;
  }

  /** Whether the request has replies, and the client has received none. */
  public boolean isOpen() {
    return !replies.isEmpty() && reply.isEmpty();
  }

  /**
   * Takes a reply with the call's session and id, unless it is a later one or answers another type
   * of request.
   */
  public void receive(Fact candidate) {
    if (reply.isEmpty() && replies.contains(candidate.relation())) {
      reply = Optional.of(candidate);
    }
  }
}
