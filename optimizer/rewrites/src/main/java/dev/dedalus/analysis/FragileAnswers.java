package dev.dedalus.analysis;

import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the replies that depend on state which a crash loses.
 *
 * <p>A reply depends on every relation, negated or not, in the body of a rule that contributes to
 * it. The search follows {@code :-} and {@code :+} rules within a component, and channels between
 * components. A retained relation that is not durable is lost when its node restarts. A reply that
 * depends on such a relation may then never be sent, or be sent again with different values. Any
 * other reply can only be lost with the messages in flight, and a retry produces it again.
 *
 * <p>A consensus protocol also has such relations, for example its leader's progress, but no reply
 * changes when they are lost. No search of dependencies can see that. The search therefore skips
 * the programs whose authors cannot break that guarantee, and no others: a program that includes
 * {@code lib/raft} or {@code lib/paxos} by itself could reply before a command is committed.
 */
public final class FragileAnswers {
  /** The library's programs on consensus that are not written as a {@code service}. */
  private static final List<String> ON_CONSENSUS =
      List.of("kv", "lock", "log", "raft", "sharded-lock");

  private final CheckedProgram program;
  private final Set<Place> reached = new HashSet<>();
  private final Deque<Place> open = new ArrayDeque<>();
  private final SortedMap<String, SortedSet<String>> remembered = new TreeMap<>();

  private record Place(String component, String relation) {}

  private FragileAnswers(CheckedProgram program) {
    this.program = program;
  }

  /**
   * A reply that depends on state which a crash loses.
   *
   * @param remembered the retained relations that the reply depends on and that are not durable, by
   *     component
   */
  public record Answer(
      String request, String reply, SortedMap<String, SortedSet<String>> remembered) {
    public Answer {
      remembered = Collections.unmodifiableSortedMap(new TreeMap<>(remembered));
    }
  }

  /** Finds all such replies of a program, in the order of its requests and their replies. */
  public static List<Answer> of(CheckedProgram program) {
    if (repliesFromDurableLog(program)) {
      return List.of();
    }
    List<Answer> answers = new ArrayList<>();
    for (Request request : program.requests()) {
      for (String reply : request.replies()) {
        if (RejectReply.is(program, reply)) {
          // An error acknowledges nothing that a crash could lose.
          continue;
        }
        FragileAnswers search = new FragileAnswers(program);
        search.from(reply);
        if (!search.remembered.isEmpty()) {
          answers.add(new Answer(request.relation(), reply, search.remembered));
        }
      }
    }
    return List.copyOf(answers);
  }

  /**
   * Whether every reply follows from a durable, replicated log, which also stores it for retries.
   */
  private static boolean repliesFromDurableLog(CheckedProgram program) {
    return program.durable()
        && (program.service().isPresent()
            || ON_CONSENSUS.stream()
                .flatMap(name -> ProgramLibrary.text(name).stream())
                .anyMatch(program.source().text()::equals));
  }

  private void from(String reply) {
    senders(reply);
    while (!open.isEmpty()) {
      Place place = open.remove();
      Component component = program.component(place.component());
      Optional<Relation> relation = program.relation(component, place.relation());
      if (relation.isPresent() && relation.get().kind() == Relation.Kind.CHANNEL) {
        senders(place.relation());
      } else {
        derived(component, place.relation());
      }
    }
  }

  /** Visits the relations that the senders of a channel or reply read. */
  private void senders(String sent) {
    for (Component component : program.components()) {
      for (CheckedRule rule : component.rules()) {
        if (rule.rule().kind() == Rule.Kind.SEND && rule.rule().head().relation().equals(sent)) {
          read(component, rule);
        }
      }
    }
  }

  /** Visits the relations from which a component derives one of its relations. */
  private void derived(Component component, String relation) {
    for (CheckedRule rule : component.rules()) {
      if (rule.rule().kind() != Rule.Kind.SEND && rule.rule().head().relation().equals(relation)) {
        String shown = GeneratedNames.shown(rule.rule().head().relation());
        if (rule.rule().kind() == Rule.Kind.NEXT && !isKept(component, shown)) {
          remembered.computeIfAbsent(component.name(), name -> new TreeSet<>()).add(shown);
        }
        read(component, rule);
      }
    }
  }

  private boolean isKept(Component component, String relation) {
    return program.durable() && component.keeps(relation);
  }

  private void read(Component component, CheckedRule rule) {
    for (BodyItem.Literal literal : rule.literals()) {
      Place place = new Place(component.name(), literal.relation());
      if (reached.add(place)) {
        open.add(place);
      }
    }
  }
}
