package dev.dedalus.trace;

import dev.dedalus.trace.PartRules.Match;
import dev.dedalus.value.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds a derivation without cycles for a row of a recursive relation. It collects matches
 * breadth-first from the goal, and accepts a match once all its recursive premises are accepted.
 */
final class RecursiveProof {
  private final Predicate<Fact> isOpen;
  private final Map<Fact, List<Candidate>> waiting = new HashMap<>();
  private final Deque<Candidate> ready = new ArrayDeque<>();

  private record Candidate(Fact fact, Match match, Set<Fact> openPremises) {}

  private RecursiveProof(Predicate<Fact> isOpen) {
    this.isOpen = isOpen;
  }

  /**
   * Searches until the goal is no longer open.
   *
   * @param isOpen whether a fact belongs to the recursion and has no derivation yet
   * @param matches returns all matches that derive a fact
   * @param accept receives a fact and its match, after which the fact must not be open
   */
  static void find(
      Fact goal,
      Predicate<Fact> isOpen,
      Function<Fact, List<Match>> matches,
      BiConsumer<Fact, Match> accept) {
    RecursiveProof proof = new RecursiveProof(isOpen);
    Deque<Fact> goals = new ArrayDeque<>(List.of(goal));
    Set<Fact> seen = new HashSet<>(goals);
    while (isOpen.test(goal) && !goals.isEmpty()) {
      Fact next = goals.remove();
      for (Match match : matches.apply(next)) {
        List<Fact> open = match.facts().stream().filter(isOpen).toList();
        proof.add(new Candidate(next, match, new HashSet<>(open)));
        open.stream().filter(seen::add).forEach(goals::add);
      }
      proof.acceptReady(accept);
    }
  }

  private void add(Candidate candidate) {
    for (Fact premise : candidate.openPremises()) {
      waiting.computeIfAbsent(premise, none -> new ArrayList<>()).add(candidate);
    }
    if (candidate.openPremises().isEmpty()) {
      ready.add(candidate);
    }
  }

  private void acceptReady(BiConsumer<Fact, Match> accept) {
    for (Candidate next = ready.poll(); next != null; next = ready.poll()) {
      if (isOpen.test(next.fact())) {
        accept.accept(next.fact(), next.match());
        for (Candidate dependent : waiting.getOrDefault(next.fact(), List.of())) {
          dependent.openPremises().remove(next.fact());
          if (dependent.openPremises().isEmpty()) {
            ready.add(dependent);
          }
        }
      }
    }
  }
}
