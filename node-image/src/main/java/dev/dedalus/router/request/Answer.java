package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.WireInput;

/** The outcome of a request, as reported to its requesters. */
public sealed interface Answer {

  /**
   * A reply from the protocol.
   *
   * @param row the reply in the wire encoding, valid only during the callback
   */
  record Replied(ReplyType reply, WireInput row) implements Answer {}

  /** A rejection, an error or a timeout. */
  record Refused(RefusalReason reason, String detail) implements Answer {
    /** The rejection of requests that arrive during shutdown. */
    public static final Refused STOPPING =
        new Refused(
            RefusalReason.STOPPING,
            "this router is shutting down; the request was not sent, retry it at another router");

    /** The rejection of a request that does not fit the router's memory. */
    public static final Refused NO_MEMORY =
        new Refused(
            RefusalReason.BUSY,
            "the router has no memory or CPU time left for this request; it was not sent, retry it later");

    /**
     * The outcome of an attempt whose reply the service withholds. It passes between routers, but
     * reaches no client.
     */
    public static final Refused NOT_YET = new Refused(RefusalReason.BUSY, "not-yet");

    /** The rejection of an id below its session's {@code low}, for which no node would answer. */
    static final Refused ANSWER_FREED =
        new Refused(
            RefusalReason.ANSWER_FREED,
            "this id is below its session's low, so its answer was freed; an earlier attempt may"
                + " have taken effect, and this one had none");

    /** The rejection of a session's request by a service, which frees answers by itself. */
    static final Refused ANSWERS_FULL =
        new Refused(
            RefusalReason.BUSY,
            "the budget for stored answers is used up, so this attempt had no effect; release idle"
                + " sessions, and retry later");

    /** Decodes a refusal from another router. */
    public static Refused of(int number, String message) {
      RefusalReason reason = RefusalReason.of(number, message).orElse(RefusalReason.UNREACHABLE);
      return new Refused(reason, reason.detail(message));
    }

    /** Returns whether this attempt had no effect, and a later attempt may succeed. */
    public boolean isTemporary() {
      return (reason == RefusalReason.BUSY && !equals(NOT_YET))
          || reason == RefusalReason.QUOTA
          || reason == RefusalReason.STOPPING;
    }

    /** Returns the error that replaces a reply which does not fit a frame. */
    static Refused replyTooLarge(String reply) {
      return new Refused(
          RefusalReason.REPLY_TOO_LARGE,
          "the reply "
              + reply
              + " exceeds the limit of 4 MiB; the request may have taken effect, and a retry gets"
              + " the same error unless it asks for less data");
    }
  }
}
