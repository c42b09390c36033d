package dev.dedalus.router.request;

import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.semantics.StoredAnswers;

/**
 * The meaning of a request's {@code low}. Frames and rows encode all cases in one integer, whose
 * negative values are reserved if the program stores answers. A client's own wish to wait, a {@link
 * dev.dedalus.client.Wait}, is decoded before this and never reaches the request path.
 */
public sealed interface Low {
  /** Returns the integer that nodes and other routers receive. */
  long encoded();

  /** The lowest id for which the client still waits. The program may forget all earlier answers. */
  record LowestOpenId(long id) implements Low {
    @Override
    public long encoded() {
      return id;
    }
  }

  /**
   * An attempt whose reply the service may withhold. It frees no answers.
   *
   * @param number identifies the attempt in the service's notice that it has to wait
   */
  record WaitAttempt(long number) implements Low {
    @Override
    public long encoded() {
      return RouterProtocol.lowOfAttempt(number);
    }
  }

  /**
   * Lets the program repeat a stored answer, but not store a new one. Only the home router uses
   * this, in the row for its own nodes.
   */
  record RetryOnly(boolean hasIdempotencyKey) implements Low {
    @Override
    public long encoded() {
      return StoredAnswers.RETRY_ONLY - (hasIdempotencyKey ? 0 : 1);
    }
  }

  /** Decodes the integer of a client, which cannot use the reserved values. */
  static Low fromClient(long encoded, RequestType type) {
    return new LowestOpenId(type.answerSize() == AnswerSize.NONE ? encoded : Math.max(0, encoded));
  }

  /** Decodes the integer of another router, which may hold a waiter. */
  static Low fromRouter(long encoded, RequestType type) {
    return RouterProtocol.mayWait(encoded)
        ? new WaitAttempt(RouterProtocol.attemptOfLow(encoded))
        : fromClient(encoded, type);
  }
}
