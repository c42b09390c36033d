package dev.dedalus.rewrite;

import dev.dedalus.analysis.DuplicateTolerance;
import dev.dedalus.analysis.Functionality;
import dev.dedalus.analysis.Independence;
import dev.dedalus.analysis.TimerReaders;
import dev.dedalus.analysis.Violation;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Moves rules that process one fact at a time, such as broadcasts.
 *
 * <pre>
 * before: leader                         after: leader                  sender
 *           chosen(s, x) :- ...                   chosen(s, x) :- ..      chosen(s, x) :- sender::chosen(s, x).
 *           p2a@a(s, x) :~ chosen(s, x),          sender::chosen@me(s, x) p2a@a(s, x) :~ chosen(s, x),
 *                          acceptor(a).             :~ chosen(s, x),                     acceptor(a).
 *                                                      self(me).
 * </pre>
 *
 * Precondition (docs/internals/rewrites.md#functional-decoupling):
 *
 * <ul>
 *   <li>C1, which stays, is independent of C2 ({@link Independence});
 *   <li>C2 is functional ({@link Functionality}), so each rule has exactly one changing literal;
 *   <li>S1 holds for every message that depends on a forwarded relation ({@link
 *       DuplicateTolerance});
 *   <li>no rule of C2 reads a timer that waits for rows of C1 ({@link TimerReaders}, S10);
 *   <li>C2 does not derive the component's readiness relation ({@link Readiness}).
 * </ul>
 *
 * <p>Proof: C1 reads nothing from C2, so it behaves as before. Each message of C2 follows from a
 * single input fact and the EDB, so C2 derives the same messages whenever that fact reaches it.
 * They leave later, which looks like network delay. Facts can be grouped into steps differently,
 * which changes only the number of equal messages, and S1 ensures that clients cannot notice that.
 *
 * <p>Mechanism: the senders of the arrivals that C2 reads send them to the new part. C1 forwards
 * those of its relations that C2 reads. No state moves.
 */
final class FunctionalDecoupling implements Rewrite.PlainDecoupling {
  @Override
  public String name() {
    return "functional-decoupling";
  }

  @Override
  public Verdict precondition(Placement placement, Step step) {
    try {
      Split split = Split.of(placement, step);
      Optional<Violation> violation =
          Independence.check(split.stays(), split.moves(), split.edb())
              .or(() -> Functionality.check(split.moves(), split.edb()));
      if (violation.isPresent()) {
        throw RefusedException.of(step, violation.get());
      }
      Readiness.requireNotPassedOn(split, step, split.moves());
      DuplicateTolerance.Result.Tolerated tolerated =
          switch (DuplicateTolerance.check(
              placement, split.part(), split.moves(), split.forwarded())) {
            case DuplicateTolerance.Result.Tolerated found -> found;
            case DuplicateTolerance.Result.Duplicated(var message) ->
                throw RefusedException.of(step, message);
          };
      Optional<Violation> timer = TimerReaders.check(split.stays(), split.moves());
      if (timer.isPresent()) {
        throw RefusedException.of(step, timer.get());
      }
      SequencedMap<String, List<String>> claims = split.claims();
      claims.put("forwarded", List.copyOf(split.forwarded()));
      claims.put("oneOrigin", tolerated.oneOrigin());
      claims.put("onlyCopied", tolerated.onlyCopied());
      return new Evidence(claims);
    } catch (RefusedException refused) {
      return refused.refusal();
    }
  }

  @Override
  public Placement rewrite(Placement placement, Step step, int number) {
    Split split = Admissible.split(placement, step);
    String into = step.into().orElseThrow();
    SortedMap<String, Relation> generated = new TreeMap<>(placement.generated());
    List<CheckedRule> sending = new ArrayList<>();
    List<CheckedRule> receiving = new ArrayList<>();
    GeneratedRules rules = new GeneratedRules(number);
    for (String name : split.forwarded()) {
      Relation relation = placement.relation(split.part().component(), name).orElseThrow();
      Relation channel = GeneratedRules.channel(into, relation);
      generated.put(channel.name(), channel);
      sending.add(rules.forward(relation, channel));
      receiving.add(rules.receive(channel, relation));
    }
    return placement.with(generated, split.parts(into, sending, receiving));
  }
}
