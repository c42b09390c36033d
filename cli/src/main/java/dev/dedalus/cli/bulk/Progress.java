package dev.dedalus.cli.bulk;

import dev.dedalus.value.Value.ClientValue;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far a file has been sent. Rows are numbered from 1.
 *
 * @param deployment the one that has received the rows; null in version 1, or if its router stated
 *     none
 * @param done the outcomes of all rows up to this one have been reported
 * @param marks a character for each of the next rows: {@link #UNSENT}, {@link #SENT} or {@link
 *     #FINISHED}
 * @param sinceMillis when the oldest row without a known outcome was first sent
 * @param accepted the number of accepted rows, by their replies
 */
record Progress(
    int version,
    Identity identity,
    @Nullable String deployment,
    long done,
    String marks,
    long sinceMillis,
    SortedMap<String, Long> accepted,
    long rejected) {
  static final int VERSION = 2;
  static final char UNSENT = '.';
  static final char SENT = 's';
  static final char FINISHED = 'f';

  /**
   * What is sent where.
   *
   * @param input the hash of all requests
   * @param scope what else decides whether a service recognizes a retry: the caller and the shard
   *     key
   */
  record Identity(String target, String input, String scope, long sessionHigh, long sessionLow) {
    ClientValue session() {
      return new ClientValue(sessionHigh, sessionLow);
    }

    Identity with(ClientValue session) {
      return new Identity(target, input, scope, session.high(), session.low());
    }
  }

  static Progress start(Identity identity, Optional<String> deployment) {
    return new Progress(VERSION, identity, deployment.orElse(null), 0, "", 0, new TreeMap<>(), 0);
  }

  /** Whether the rows are known to have gone to another deployment than a router's. */
  boolean isForOtherThan(Optional<String> stated) {
    return deployment != null && stated.isPresent() && !stated.get().equals(deployment);
  }

  char mark(long row) {
    return row <= done
        ? FINISHED
        : row - done <= marks.length() ? marks.charAt((int) (row - done - 1)) : UNSENT;
  }
}
