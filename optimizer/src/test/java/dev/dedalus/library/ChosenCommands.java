package dev.dedalus.library;

import dev.dedalus.value.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Counts the votes of three Paxos acceptors, to find a slot for which two commands are chosen. */
final class ChosenCommands {
  private static final int QUORUM = 2;

  private record Vote(Value ballot, Value slot, Value command) {}

  private final Map<Vote, Set<Value>> voters = new HashMap<>();
  private final Map<Value, Value> chosen = new HashMap<>();
  private final Set<String> conflicts = new TreeSet<>();

  void vote(Value acceptor, Value ballot, Value slot, Value command) {
    Set<Value> voted =
        voters.computeIfAbsent(new Vote(ballot, slot, command), _ -> new HashSet<>());
    voted.add(acceptor);
    if (voted.size() >= QUORUM) {
      Value before = chosen.putIfAbsent(slot, command);
      if (before != null && !before.equals(command)) {
        conflicts.add("chosen for slot " + slot + ": " + before + " and " + command);
      }
    }
  }

  /** Returns the first command that was chosen for each slot. */
  Collection<Value> commands() {
    return chosen.values();
  }

  /** Returns the number of ballots that have a vote. */
  long ballots() {
    return voters.keySet().stream().map(Vote::ballot).distinct().count();
  }

  Set<String> conflicts() {
    return conflicts;
  }
}
