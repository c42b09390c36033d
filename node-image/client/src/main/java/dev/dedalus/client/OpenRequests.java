package dev.dedalus.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests of a session that have not ended, with their lanes and their lows. */
final class OpenRequests {
  /** For how long the answer to an ended request stays unreleased, and how long if it may block. */
  private static final Duration RELEASE_DELAY = Duration.ofSeconds(10);

  private static final Duration SHORT_RELEASE_DELAY = Duration.ofSeconds(1);

  private final SortedMap<Long, ClientRequest> unanswered = new TreeMap<>();

  /** The requests that may wait, which must not hold down the others' {@code low}. */
  private final Map<Long, ClientRequest> waiters = new LinkedHashMap<>();

  private final BitSet lanes = new BitSet();

  /** For each lane, the highest id that has ended since the last release. */
  private final Map<Integer, Long> unreleased = new HashMap<>();

  private long highestEnded;
  private long unreleasedSinceNanos;
  private Duration releaseDelay = RELEASE_DELAY;

  /** Adds a request, and gives it a lane if it may wait. */
  void add(ClientRequest request) {
    if (request.waitMillis == 0) {
      unanswered.put(request.id, request);
    } else {
      request.lane = lanes.nextClearBit(0);
      lanes.set(request.lane);
      waiters.put(request.id, request);
    }
  }

  /** Removes a request, and returns false if it has already ended. */
  boolean remove(ClientRequest request) {
    boolean waits = request.lane != Release.NO_LANE;
    if ((waits ? waiters : unanswered).remove(request.id) == null) {
      return false;
    }
    if (waits) {
      lanes.clear(request.lane);
    }
    if (request.details.isDeduplicated()) {
      if (unreleased.isEmpty()) {
        unreleasedSinceNanos = System.nanoTime();
      }
      highestEnded = Math.max(highestEnded, request.id);
      unreleased.put(request.lane, waits ? request.id : highestEnded);
    }
    return true;
  }

  @Nullable ClientRequest get(long id) {
    ClientRequest request = unanswered.get(id);
    return request == null ? waiters.get(id) : request;
  }

  Stream<ClientRequest> all() {
    return Stream.concat(unanswered.values().stream(), waiters.values().stream());
  }

  int size() {
    return unanswered.size() + waiters.size();
  }

  /** Returns the {@code low} that a request's next attempt carries. */
  long low(ClientRequest request) {
    return request.lane == Release.NO_LANE
        ? lowAtMost(request.id)
        : new Wait(request.lane, Math.max(0, request.waitMillis - request.ageMillis())).low();
  }

  private long lowAtMost(long id) {
    return unanswered.isEmpty() ? id : Math.min(id, unanswered.firstKey());
  }

  boolean isIdle() {
    return size() == 0 && unreleased.isEmpty();
  }

  /** Hastens the next release, because the session's own answers can be what blocks a request. */
  void releaseSoon() {
    releaseDelay = SHORT_RELEASE_DELAY;
  }

  boolean isReleaseDue() {
    return !unreleased.isEmpty()
        && System.nanoTime() - unreleasedSinceNanos > releaseDelay.toNanos();
  }

  /** Returns the releases of the answers that have arrived since the last call. */
  List<Release> takeReleases() {
    List<Release> releases = new ArrayList<>();
    unreleased.forEach((lane, id) ->
        releases.add(new Release(lane, lane == Release.NO_LANE ? lowAtMost(id + 1) : id + 1)));
    unreleased.clear();
    releaseDelay = RELEASE_DELAY;
    return releases;
  }
}
