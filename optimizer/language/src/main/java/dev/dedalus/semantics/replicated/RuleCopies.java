package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The author's rules as they run on a server. Each copy is a {@code :-} rule with the source
 * position of its original.
 *
 * <pre>
 * in the source      for commands, one in a tick     for reads, many in a tick
 * event(x)           raft::command::event(x)         raft::read::event(q, x)
 * table(x) :+        raft::write::table(x) :-
 * delete table(x)    raft::delete::table(x) :-
 * channel(x) :~      raft::send::channel(x) :-
 * reply@c(id, x) :~  raft::reply::reply(c, id, x)    raft::answer::reply(q, c, id, x)
 * now(t)             raft::now(t)                    raft::time(t)
 * </pre>
 *
 * The column q numbers the reads of a tick, and keeps their rows and groups apart.
 */
final class RuleCopies {

  /** The variable q. */
  static final Term READ = new Term.Variable(Names.PREFIX + "q", Span.NONE);

  private final ReplicatedService service;
  private final boolean forReads;
  private final List<ServiceRule> originals;
  private final Set<String> reached = new HashSet<>();

  /** Prepares the copies for either the reads or the commands. */
  RuleCopies(LoweredService lowered, boolean forReads) {
    this.service = lowered.written();
    this.forReads = forReads;
    Set<ServiceRule> caused = new HashSet<>();
    for (Handler handler : lowered.handlers()) {
      if (handler.isRead() == forReads) {
        reached.add(handler.trigger().message().name());
        caused.addAll(handler.rules());
      }
    }
    this.originals = service.rules().stream().filter(caused::contains).toList();
    originals.stream()
        .filter(rule -> rule.effect() == Effect.DERIVE)
        .forEach(rule -> reached.add(rule.head()));
  }

  /** Returns the copies of the handlers' rules. */
  List<Rule> rules() {
    return originals.stream().map(this::copy).toList();
  }

  /** Returns the rules of the views, which only read two more columns of each table. */
  List<Rule> views() {
    return service.views().stream()
        .map(ServiceRule::rule)
        .map(rule -> new Rule(rule.kind(), rule.head(), body(rule), rule.span()))
        .toList();
  }

  private Rule copy(ServiceRule original) {
    Rule.Head head = original.rule().head();
    String role =
        switch (original.effect()) {
          case DERIVE -> eventRole();
          case WRITE -> "write";
          case DELETE -> "delete";
          case SEND -> "send";
          case REPLY -> forReads ? "answer" : "reply";
        };
    List<Term> columns = new ArrayList<>(head.location().stream().toList());
    head.arguments().stream().map(this::grouped).forEach(columns::add);
    return new Rule(
        Rule.Kind.NOW,
        new Rule.Head(
            Names.of(
                role,
                original.effect() == Effect.SEND
                    ? Handling.shown(head.relation())
                    : head.relation()),
            Optional.empty(),
            numbered(columns),
            List.of(),
            head.span()),
        body(original.rule()),
        original.rule().span());
  }

  private String eventRole() {
    return forReads ? "read" : "command";
  }

  /** {@code index()} restarts for each read. Other aggregates have q in their group anyway. */
  private Term grouped(Term column) {
    return column instanceof Term.Aggregate(var kind, var arguments, var keys, var span)
            && kind == Term.AggregateKind.INDEX
        ? new Term.Aggregate(kind, arguments, numbered(keys), span)
        : column;
  }

  private List<Term> numbered(List<Term> columns) {
    List<Term> all = new ArrayList<>(columns);
    if (forReads) {
      all.addFirst(READ);
    }
    return all;
  }

  /** Returns the copy of a body. */
  List<BodyItem> body(Rule rule) {
    List<BodyItem> body = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      if (!(item instanceof BodyItem.Literal literal)) {
        body.add(item);
      } else if (!service.events().contains(literal.relation())) {
        body.add(state(literal));
      } else if (reached.contains(literal.relation())) {
        body.add(
            with(
                literal, Names.of(eventRole(), literal.relation()), numbered(literal.arguments())));
      } // Otherwise it negates an event that these requests never cause, so it holds.
    }
    return body;
  }

  private BodyItem state(BodyItem.Literal literal) {
    List<Term> columns = new ArrayList<>(literal.arguments());
    if (service.table(literal.relation()).isPresent()) {
      columns.addAll(List.of(new Term.Wildcard(literal.span()), new Term.Wildcard(literal.span())));
    }
    String relation =
        switch (literal.relation()) {
          case ReplicatedService.NOW -> Names.PREFIX + (forReads ? "time" : "now");
          case ReplicatedService.REVISION -> Names.PREFIX + "revision";
          default -> literal.relation();
        };
    return with(literal, relation, columns);
  }

  private static BodyItem with(BodyItem.Literal literal, String relation, List<Term> columns) {
    return new BodyItem.Literal(
        literal.negated(), false, relation, columns, List.of(), literal.span());
  }
}
