package dev.dedalus.query;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports the messages and dead letters of a service, whose effects its tables lack. */
final class StoredLetters {
  private StoredLetters() {}

  static List<String> warnings(CheckedProgram program, TableSource source) throws IOException {
    SortedMap<String, Long> pending = new TreeMap<>();
    SortedMap<String, Long> dead = new TreeMap<>();
    for (QueryTable table : QueryTable.letters(program)) {
      String name = table.stored().substring(RouterProtocol.LETTERS.length());
      int target = table.names().indexOf("raft_target");
      source.read(
          table, row -> (isDead(row.get(target)) ? dead : pending).merge(name, 1L, Long::sum));
    }
    List<String> warnings = new ArrayList<>();
    if (!pending.isEmpty()) {
      warnings.add(
          "the result may lack the effects of pending messages "
              + counts(pending)
              + "; for a complete export, stop the clients and let the service run until none is pending");
    }
    if (!dead.isEmpty()) {
      warnings.add(
          "the result lacks the effects of dead letters "
              + counts(dead)
              + "; for a complete export, retry or drop these failed messages and timers");
    }
    return warnings;
  }

  private static boolean isDead(Value target) {
    return target.compareTo(Value.of(0)) < 0
        && !target.equals(Value.of(RouterProtocol.PARKED_TARGET));
  }

  private static String counts(SortedMap<String, Long> byName) {
    return byName.entrySet().stream()
        .map(one -> one.getKey() + ": " + one.getValue())
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
