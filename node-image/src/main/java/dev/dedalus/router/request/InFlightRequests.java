package dev.dedalus.router.request;

import dev.dedalus.engine.storage.Table;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The in-flight requests of all sessions, indexed by session and id. Admission control bounds their
 * number, so the objects of completed requests are pooled.
 */
final class InFlightRequests {
  /** The limit of the pool, whose requests retain their buffers. */
  private static final int SPARE_MAX = 4_096;

  private final Table places = new Table(3);
  private final Deque<InFlightRequest> spare = new ArrayDeque<>();
  private @Nullable InFlightRequest[] requests = new InFlightRequest[16];

  /** The due ticks by index, stored separately so that a scan does not load every request. */
  private long[] dueTicks = new long[requests.length];

  private InFlightRequest.@Nullable TimedRequester latest;

  /** Returns the in-flight request with this session and id, or null. */
  @Nullable InFlightRequest find(ClientValue client, long id) {
    key(client, id);
    int place = places.find();
    return place == Table.NONE ? null : requests[place];
  }

  int size() {
    return places.size();
  }

  private void key(ClientValue client, long id) {
    places.key[0] = client.high();
    places.key[1] = client.low();
    places.key[2] = id;
  }

  /** Returns a new or pooled request, which is not in the index yet. */
  InFlightRequest begin(Session session, long id, RequestType entry, long nowMillis) {
    InFlightRequest used = spare.pollLast();
    if (used == null) {
      return new InFlightRequest(session, id, entry, nowMillis);
    }
    used.begin(session, id, entry, nowMillis);
    return used;
  }

  /**
   * Returns a requester with its timeout. Consecutive equal entries, such as those of one frame,
   * are shared.
   */
  InFlightRequest.TimedRequester timed(Requester requester, long untilTick, long waitMillis) {
    InFlightRequest.TimedRequester known = latest;
    if (known == null
        || !known.requester().equals(requester)
        || known.untilTick() != untilTick
        || known.waitMillis() != waitMillis) {
      known = new InFlightRequest.TimedRequester(requester, untilTick, waitMillis);
      latest = known;
    }
    return known;
  }

  /** Adds a request. No other in-flight request may have the same session and id. */
  void add(InFlightRequest request) {
    key(request.session().client(), request.id());
    int place = places.add();
    if (place >= requests.length) {
      requests = Arrays.copyOf(requests, 2 * place);
      dueTicks = Arrays.copyOf(dueTicks, requests.length);
    }
    requests[place] = request;
    request.place(place);
    request.session().opened();
  }

  /** Records a request's due tick. Must be called whenever that tick changes. */
  void plan(InFlightRequest request) {
    dueTicks[request.place()] = request.dueTick();
  }

  /** Removes a request from the index. */
  void remove(InFlightRequest request) {
    places.remove(request.place());
    requests[request.place()] = null;
    dueTicks[request.place()] = InFlightRequest.NEVER;
    request.session().closed(request);
  }

  /** Returns a request that is no longer used to the pool. */
  void giveBack(InFlightRequest request) {
    request.release();
    if (spare.size() < SPARE_MAX) {
      spare.addLast(request);
    }
  }

  /** Returns the requests that may have a retry or a timeout due by a tick, in arbitrary order. */
  List<InFlightRequest> due(long tick) {
    List<InFlightRequest> found = new ArrayList<>();
    for (int place = 0; place < dueTicks.length; place++) {
      InFlightRequest request = dueTicks[place] <= tick ? requests[place] : null;
      if (request != null) {
        found.add(request);
      }
    }
    return found;
  }
}
