package dev.dedalus.router.request;

import dev.dedalus.placement.Shard;
import org.jspecify.annotations.Nullable;

/**
 * The ids that a router assigns in its own session, and the {@code low} that accompanies them. Each
 * shard has its own {@code low}, so that a shard that answers nothing does not make the others
 * retain their replies. The in-flight requests of each shard form a list in the order of their ids.
 */
final class GeneratedIds {
  private final @Nullable InFlightRequest[] oldest = new InFlightRequest[Shard.COUNT_MAX];
  private final @Nullable InFlightRequest[] newest = new InFlightRequest[Shard.COUNT_MAX];
  private long lastId;

  /** Returns the id that the next request gets, starting at 1. */
  long next() {
    return lastId + 1;
  }

  /** Returns the lowest id in flight at a shard, or the next id if there is none. */
  long low(int shard) {
    InFlightRequest first = oldest[shard];
    return first == null ? next() : first.id();
  }

  /** Records that a request has taken the next id. */
  void assigned(InFlightRequest request) {
    lastId = request.id();
    if (!request.entry().form().answered()) {
      return;
    }
    InFlightRequest last = newest[request.shard()];
    request.older = last;
    if (last == null) {
      oldest[request.shard()] = request;
    } else {
      last.newer = request;
    }
    newest[request.shard()] = request;
  }

  /** Records the end of any request of the session. */
  void ended(InFlightRequest request) {
    InFlightRequest older = request.older;
    InFlightRequest newer = request.newer;
    if (older != null) {
      older.newer = newer;
    } else if (request.equals(oldest[request.shard()])) {
      oldest[request.shard()] = newer;
    }
    if (newer != null) {
      newer.older = older;
    } else if (request.equals(newest[request.shard()])) {
      newest[request.shard()] = older;
    }
    request.older = null;
    request.newer = null;
  }
}
