package dev.dedalus.semantics.replicated;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rewrites the rules of replies with rows, so that each reply of a service is a single row whose
 * last column is a set. The rewritten rules keep their places, and the new ones follow them.
 *
 * <pre>
 * page@c(id | k, v) :~ body     raft::rows::page(c, id, (k, v)) :- body
 *                               page@c(id, collect(r)) :~ raft::rows::page(c, id, r)
 * page@c(id) :~ body            raft::bare::page(c, id) :- body
 *                               page@c(id, {}) :~ raft::bare::page(c, id), !raft::rows::page(c, id, _)
 * </pre>
 */
public final class CollectedReplies {
  private static final String ROWS = Names.PREFIX + "rows::";
  private static final String BARE = Names.PREFIX + "bare::";

  private final Map<String, Declaration.Reply> replies = new LinkedHashMap<>();

  /** The head of the first rewritten rule of each generated relation. */
  private final Map<String, Span> derived = new HashMap<>();

  private CollectedReplies(ParsedProgram source) {
    for (Declaration.Reply reply : source.declarations(Declaration.Reply.class)) {
      if (!reply.rows().isEmpty()) {
        replies.put(reply.name(), reply);
      }
    }
  }

  /** Rewrites a service without errors. Returns empty if none of its replies has rows. */
  public static Optional<ParsedProgram> rewrite(ParsedProgram source) {
    CollectedReplies rewrite = new CollectedReplies(source);
    if (rewrite.replies.isEmpty()) {
      return Optional.empty();
    }
    List<Declaration> statements =
        source.declarations().stream()
            .map(one ->
                one instanceof Declaration.Component component ? rewrite.component(component) : one)
            .toList();
    return Optional.of(source.withDeclarations(statements));
  }

  private Declaration component(Declaration.Component component) {
    List<Declaration> body = new ArrayList<>();
    for (Declaration statement : component.body()) {
      body.add(
          statement instanceof Declaration.RuleStatement(Rule rule)
              ? new Declaration.RuleStatement(rule(rule))
              : statement);
    }
    for (Declaration.Reply reply : replies.values()) {
      ranked(reply).map(Declaration.RuleStatement::new).ifPresent(body::add);
      collected(reply).map(Declaration.RuleStatement::new).ifPresent(body::add);
      empty(reply).map(Declaration.RuleStatement::new).ifPresent(body::add);
    }
    return component.withBody(body);
  }

  private Rule rule(Rule rule) {
    Rule.Head head = rule.head();
    Declaration.Reply reply = replies.get(head.relation());
    if (reply == null || head.arguments().size() == reply.columns().size()) {
      return rule;
    }
    List<Term> columns = new ArrayList<>(List.of(head.location().orElseThrow()));
    columns.addAll(head.arguments());
    if (!head.rows().isEmpty()) {
      columns.add(
          head.rows().size() == 1
              ? head.rows().getFirst()
              : new Term.Tuple(head.rows(), head.span()));
    }
    String name = (head.rows().isEmpty() ? BARE : ROWS) + reply.name();
    derived.putIfAbsent(name, head.span());
    Rule.Head local = new Rule.Head(name, Optional.empty(), columns, List.of(), head.span());
    return new Rule(Rule.Kind.NOW, local, rule.body(), rule.span());
  }

  /** A reply with a limit has the least rows. */
  private Optional<Rule> ranked(Declaration.Reply reply) {
    return Optional.ofNullable(derived.get(ROWS + reply.name()))
        .filter(_ -> reply.merging().limit().isPresent())
        .map(span -> {
          Term row = new Term.Variable(Names.PREFIX + "row", span);
          Term rank =
              new Term.Aggregate(Term.AggregateKind.INDEX, List.of(), variables(reply, span), span);
          return Rule.deriving(ranked(reply, row, rank), List.of(rows(reply, false, row)));
        });
  }

  private static BodyItem.Literal ranked(Declaration.Reply reply, Term row, Term rank) {
    return BodyItem.Literal.of(
        Names.of("limited", reply.name()),
        Trees.flatten(Term.class, variables(reply, row.span()), row, rank),
        row.span());
  }

  private Optional<Rule> collected(Declaration.Reply reply) {
    return Optional.ofNullable(derived.get(ROWS + reply.name()))
        .map(span -> {
          Term row = new Term.Variable(Names.PREFIX + "row", span);
          Term all = new Term.Aggregate(Term.AggregateKind.COLLECT, List.of(row), List.of(), span);
          Term rank = new Term.Variable(Names.PREFIX + "rank", span);
          return send(
              reply,
              all,
              reply.merging().limit().isEmpty()
                  ? List.of(rows(reply, false, row))
                  : List.of(
                      ranked(reply, row, rank),
                      Trees.compare(
                          rank,
                          BodyItem.Comparator.LESS,
                          Trees.tuple(reply.merging().limit().getAsInt()))));
        });
  }

  private Optional<Rule> empty(Declaration.Reply reply) {
    return Optional.ofNullable(derived.get(BARE + reply.name()))
        .map(span -> {
          List<BodyItem> body = new ArrayList<>();
          body.add(
              new BodyItem.Literal(
                  false, false, BARE + reply.name(), variables(reply, span), List.of(), span));
          if (derived.containsKey(ROWS + reply.name())) {
            body.add(rows(reply, true, new Term.Wildcard(span)));
          }
          return send(reply, new Term.Constant(new Value.SetValue(List.of()), span), body);
        });
  }

  private static BodyItem rows(Declaration.Reply reply, boolean negated, Term row) {
    List<Term> columns = variables(reply, row.span());
    columns.add(row);
    return new BodyItem.Literal(
        negated, false, ROWS + reply.name(), columns, List.of(), row.span());
  }

  private static Rule send(Declaration.Reply reply, Term rows, List<BodyItem> body) {
    List<Term> columns = variables(reply, rows.span());
    Term client = columns.removeFirst();
    columns.add(rows);
    Rule.Head head =
        new Rule.Head(reply.name(), Optional.of(client), columns, List.of(), rows.span());
    return new Rule(Rule.Kind.SEND, head, body, rows.span());
  }

  /** Returns variables for the client and for the columns before the bar. */
  private static List<Term> variables(Declaration.Reply reply, Span span) {
    List<Term> variables = new ArrayList<>();
    for (int i = 0; i <= reply.writtenColumns().size(); i++) {
      variables.add(new Term.Variable(Names.PREFIX + "column" + i, span));
    }
    return variables;
  }
}
