package dev.dedalus.advice.edit;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RewriteResult;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives rules a channel of their own where that is all that they have in common with others.
 *
 * <pre>
 * seen@s(u, p) :~ ..            seen@s(u, p) :~ ..         seen_users@s(u, p) :~ ..
 * pages(u, p) :- seen(u, p).    pages(u, p) :- seen(u, p).
 * users(p, u) :- seen(u, p).    users(p, u) :- seen_users(u, p).
 * </pre>
 *
 * No rewrite does that: one message becomes two, and a client may find that only one has arrived.
 */
final class SplitChannels {
  private final CandidateEdit edit;
  private final String component;
  private final EdbRelations edb;
  private final Set<String> channels = new HashSet<>();

  /** Statements that hang together, and the relations by which they do. */
  private record Piece(List<Rule> rules, Set<String> links) {}

  private SplitChannels(CandidateEdit edit, String component) {
    this.edit = edit;
    this.component = component;
    Placement written = Placement.asWritten(edit.program());
    this.edb = EdbRelations.of(written, written.part(component));
    edit.program().globals().values().stream()
        .filter(relation -> relation.kind() == Relation.Kind.CHANNEL)
        .forEach(channel -> channels.add(channel.name()));
    for (Declaration statement : edit.statements(component)) {
      if (!(statement instanceof Declaration.RuleStatement)) {
        named(statement).forEach(channels::remove);
      }
    }
  }

  /** The program in which some rules of a component can move then; empty if there are none. */
  static Optional<CandidateEdit> of(CandidateEdit edit, String component) {
    SplitChannels change = new SplitChannels(edit, component);
    List<Piece> pieces = change.pieces();
    return pieces.reversed().stream()
        .flatMap(piece -> change.apart(piece, pieces).stream())
        .findFirst();
  }

  private List<Piece> pieces() {
    List<Piece> pieces = new ArrayList<>();
    for (Declaration statement : edit.statements(component)) {
      Piece joined = new Piece(new ArrayList<>(), new HashSet<>());
      named(statement)
          .filter(name -> !edb.isConstant(name) && !channels.contains(name))
          .forEach(joined.links()::add);
      for (Piece other : List.copyOf(pieces)) {
        if (!Collections.disjoint(other.links(), joined.links())) {
          pieces.remove(other);
          joined.rules().addAll(other.rules());
          joined.links().addAll(other.links());
        }
      }
      if (statement instanceof Declaration.RuleStatement(Rule rule)) {
        joined.rules().add(rule);
      }
      pieces.add(joined);
    }
    return pieces;
  }

  /** What a statement reads, and derives on its own node. */
  private static Stream<String> named(Declaration statement) {
    return switch (statement) {
      case Declaration.RuleStatement(Rule rule) when rule.kind() == Rule.Kind.SEND ->
          read(rule.body());
      case Declaration.RuleStatement(Rule rule) -> with(rule.head().relation(), rule.body());
      case Declaration.Forget forget -> with(forget.relation(), forget.body());
      case Declaration.Table table -> with(table.name(), table.until().stream().toList());
      case Declaration.Timer timer -> with(timer.name(), timer.after().stream().toList());
      default -> Stream.empty();
    };
  }

  private static Stream<String> with(String head, List<? extends BodyItem> body) {
    return Stream.concat(Stream.of(head), read(body));
  }

  private static Stream<String> read(List<? extends BodyItem> body) {
    return Names.literals(body).map(BodyItem.Literal::relation);
  }

  private List<String> channels(Piece piece) {
    return piece.rules().stream()
        .flatMap(rule -> read(rule.body()))
        .filter(channels::contains)
        .toList();
  }

  private Optional<CandidateEdit> apart(Piece piece, List<Piece> all) {
    SequencedMap<String, String> twins = new LinkedHashMap<>();
    for (String channel : channels(piece)) {
      if (all.stream()
          .anyMatch(other -> !other.equals(piece) && channels(other).contains(channel))) {
        twins.put(channel, channel + "_" + piece.rules().getFirst().head().relation());
      }
    }
    if (twins.isEmpty()) {
      return Optional.empty();
    }
    String names = Names.listed(twins.keySet());
    return edit.with(
            new Twins(piece.rules(), twins).of(edit.source().declarations()),
            "send a second copy of " + names + " as " + Names.listed(twins.values()),
            List.of(
                "Each of "
                    + names
                    + " becomes two messages, and either may be delayed or lost independently."))
        .filter(changed -> moves(changed, piece, twins.values()));
  }

  private boolean moves(CandidateEdit changed, Piece piece, Collection<String> twins) {
    Set<String> own = new HashSet<>(piece.links());
    own.addAll(twins);
    List<String> rules =
        changed.program().component(component).rules().stream()
            .filter(rule ->
                !rule.implied()
                    && named(new Declaration.RuleStatement(rule.shown())).anyMatch(own::contains))
            .map(CheckedRule::id)
            .toList();
    Step step =
        Step.moving("mutually-independent-decoupling", component, rules, component + "_apart");
    return RewriteCatalogue.apply(Placement.asWritten(changed.program()), step, 1)
        instanceof RewriteResult.Applied;
  }

  /**
   * Channels that get a twin, which all their senders send as well.
   *
   * @param readers the rules that read the twins instead
   */
  private record Twins(List<Rule> readers, SequencedMap<String, String> names) {
    List<Declaration> of(List<Declaration> statements) {
      return statements.stream().flatMap(this::of).toList();
    }

    private Stream<Declaration> of(Declaration statement) {
      return switch (statement) {
        case Declaration.Component one -> Stream.of(one.withBody(of(one.body())));
        case Declaration.Channel one when names.containsKey(one.name()) ->
            Stream.of(
                one,
                new Declaration.Channel(
                    twin(one.name()),
                    one.columns(),
                    one.rows(),
                    one.mayRepeat(),
                    Optional.empty(),
                    one.reliable(),
                    Span.NONE));
        case Declaration.RuleStatement(Rule rule) ->
            sending(readers.contains(rule) ? reading(rule) : rule)
                .map(Declaration.RuleStatement::new);
        default -> Stream.of(statement);
      };
    }

    private Rule reading(Rule rule) {
      List<BodyItem> body =
          rule.body().stream()
              .map(item ->
                  item instanceof BodyItem.Literal read
                      ? Names.literal(read, twin(read.relation()), read.arguments())
                      : item)
              .toList();
      return new Rule(rule.kind(), rule.head(), body, rule.span());
    }

    private Stream<Rule> sending(Rule rule) {
      Rule.Head head = rule.head();
      if (!names.containsKey(head.relation())) {
        return Stream.of(rule);
      }
      Rule.Head other =
          new Rule.Head(
              twin(head.relation()), head.location(), head.arguments(), head.rows(), head.span());
      return Stream.of(rule, new Rule(rule.kind(), other, rule.body(), Span.NONE));
    }

    private String twin(String relation) {
      return names.getOrDefault(relation, relation);
    }
  }
}
