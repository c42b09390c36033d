package dev.dedalus.router.request;

import dev.dedalus.value.Value.ClientValue;

/**
 * A direct-mapped cache of one number for each recent request, by session and id. It is on the path
 * of every request, so it does not probe or allocate, and a session's consecutive ids use
 * consecutive slots. A request evicts whichever request had its slot.
 */
final class RecentRequests {
  /** The number of slots, a power of two. */
  static final int SLOTS = 1 << 16;

  /** A slot holds the two halves of the session, the id and the number. */
  private static final int WIDTH = 4;

  private final long[] cells = new long[SLOTS * WIDTH];

  /** Returns the number of a request, or 0 if the request is not in the cache. */
  long get(ClientValue session, long id) {
    int at = offset(session, id);
    return cells[at] == session.high() && cells[at + 1] == session.low() && cells[at + 2] == id
        ? cells[at + 3]
        : 0;
  }

  void put(ClientValue session, long id, long number) {
    int at = offset(session, id);
    cells[at] = session.high();
    cells[at + 1] = session.low();
    cells[at + 2] = id;
    cells[at + 3] = number;
  }

  private static int offset(ClientValue session, long id) {
    return ((int) (session.low() + id) & (SLOTS - 1)) * WIDTH;
  }
}
