package dev.dedalus.survivor;

import dev.dedalus.value.Value.NodeValue;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The content of one shard in a backup from survivors.
 *
 * @param server the server whose rows and log the backup has
 * @param survivors the number of servers that had a usable copy
 * @param hasQuorum whether they were a majority, so that no acknowledged write is lost
 * @param lastIndex the index of that server's last log entry
 * @param unapplied the number of entries that it had not applied
 * @param certainIndex the index up to which no acknowledged write is missing. Later entries can be
 *     those of a deposed leader.
 * @param certainTime the latest time in its applied entries, if any has a time
 * @param revisionFloor the number that all new revisions exceed, if the service has revisions
 */
public record ShardReport(
    int shard,
    NodeValue server,
    int survivors,
    boolean hasQuorum,
    long lastIndex,
    long unapplied,
    long certainIndex,
    Optional<Instant> certainTime,
    OptionalLong revisionFloor) {}
