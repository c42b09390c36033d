package dev.dedalus.courier;

import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.semantics.contract.RouterProtocol;

/**
 * The meaning of a request's {@code low}. Frames and rows encode all cases in one integer, whose
 * negative values are reserved if the program stores answers. A binary client also sends its wish
 * to wait in this place, which the router decodes first.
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
    public static WaitAttempt decode(long encoded) {
      return new WaitAttempt(RouterProtocol.MAY_WAIT_LOW - encoded);
    }

    @Override
    public long encoded() {
      return RouterProtocol.MAY_WAIT_LOW - number;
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
  static Low fromClient(long encoded, boolean storesAnswer) {
    return new LowestOpenId(storesAnswer ? Math.max(0, encoded) : encoded);
  }

  /** Decodes the integer of another router, which may hold a waiter. */
  static Low fromRouter(long encoded, boolean storesAnswer) {
    return RouterProtocol.mayWait(encoded)
        ? WaitAttempt.decode(encoded)
        : fromClient(encoded, storesAnswer);
  }
}
