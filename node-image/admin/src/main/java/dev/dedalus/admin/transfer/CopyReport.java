package dev.dedalus.admin.transfer;

import java.util.List;
import java.util.Optional;

/**
 * What a node reports about the moment of its copy. A backup that omits nodes, and a migration that
 * removes nodes, need the reports to decide whether the remaining copies suffice.
 *
 * @param unready why the node was not ready, as a phrase that follows its name; empty if it was
 * @param maxima one entry for each requested relation and each shard in which it has a row
 */
public record CopyReport(Optional<String> unready, List<Maximum> maxima) {
  /** The largest value in the first column of a relation, which is an {@code int}. */
  public record Maximum(int shard, String relation, long value) {}

  public CopyReport {
    maxima = List.copyOf(maxima);
  }
}
