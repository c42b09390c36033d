package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.survivor.ShardReport;
import java.util.ArrayList;
import java.util.List;

/** Tells the user what a backup from survivors contains, and what it may lack. */
record SurvivorReport(List<ShardReport> shards, boolean exchangesMessages) {
  static final String MANUAL = "docs/operate/backups.md#recover-from-a-lost-quorum";

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (ShardReport shard : shards) {
      if (!shard.hasQuorum()) {
        warnings.add(
            "shard %d has no quorum, so any write after its log entry %d%s may be lost, even if it was acknowledged"
                .formatted(
                    shard.shard(),
                    shard.certainIndex(),
                    shard.certainTime().map(time -> " (" + time + ")").orElse("")));
      }
    }
    if (exchangesMessages && !warnings.isEmpty()) {
      warnings.add(
          "the shards' marks agree, but the lost writes can include messages from other shards,"
              + " which are not sent again; check your invariants across shards");
    }
    if (shards.stream().anyMatch(shard -> shard.unapplied() > 0)) {
      warnings.add(
          "a restore applies the unapplied entries, so requests that timed out or failed may take effect");
    }
    return warnings;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    for (ShardReport shard : shards) {
      text.append(
          "shard %d: %s (%s), up to log entry %d with %d unapplied"
              .formatted(
                  shard.shard(),
                  shard.server(),
                  choice(shard),
                  shard.lastIndex(),
                  shard.unapplied()));
      shard
          .revisionFloor()
          .ifPresent(floor -> text.append("; new revisions exceed ").append(floor));
      text.append('\n');
    }
    return text
        + "Stop the old servers for good before you restore this backup; see "
        + MANUAL
        + "\n";
  }

  private static String choice(ShardReport shard) {
    return (shard.survivors() == 1
            ? "the only survivor"
            : "the best of " + shard.survivors() + " survivors")
        + (shard.hasQuorum() ? ", a quorum" : "");
  }

  ArrayNode json() {
    ArrayNode sources = JsonNodeFactory.instance.arrayNode();
    for (ShardReport shard : shards) {
      ObjectNode source =
          sources
              .addObject()
              .put("shard", shard.shard())
              .put("instance", shard.server().ordinal())
              .put("survivors", shard.survivors())
              .put("quorum", shard.hasQuorum())
              .put("lastIndex", shard.lastIndex())
              .put("unapplied", shard.unapplied())
              .put("certainIndex", shard.certainIndex());
      shard.certainTime().ifPresent(time -> source.put("certainTime", time.toString()));
      shard.revisionFloor().ifPresent(floor -> source.put("revisionFloor", floor));
    }
    return sources;
  }
}
