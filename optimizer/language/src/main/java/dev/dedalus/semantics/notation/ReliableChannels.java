package dev.dedalus.semantics.notation;

import dev.dedalus.function.SlotFunction;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Reliability;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces each reliable channel of a valid, lowered program by the files of {@code lib/reliable}
 * (docs/internals/reliable-channels.md). With the prefix P of {@code channel m(a, b, c) reliable
 * from a to b}:
 *
 * <pre>
 * m@d(a, b, c) :~ body     P::sent(d, a, b, c)                     :- body
 *                          P::posted(d, self::slot(a), b, (a, c))  :- P::sent(d, a, b, c)
 * h(..) :- m(a, b, c)      m(a, b, c)                              :- P::delivered(b, (a, c))
 * </pre>
 */
public final class ReliableChannels {
  private static final List<String> SENDER_TABLES = List.of("last", "outbox", "waited");
  private static final List<String> RECEIVER_TABLES = List.of("position", "held");

  private final Declaration.Channel channel;
  private final String prefix;
  private final Span span;
  private final List<Declaration.Column> from;
  private final List<Declaration.Column> key;
  private final List<Declaration.Column> payload;

  private ReliableChannels(Declaration.Channel channel, Reliability clause) {
    this.channel = channel;
    this.prefix = GeneratedNames.RELIABLE + channel.name();
    this.span = channel.span();
    this.from = columns(clause.from());
    this.key = columns(clause.to());
    this.payload = channel.columns().stream().filter(column -> !key.contains(column)).toList();
  }

  private List<Declaration.Column> columns(List<Declaration.ColumnName> names) {
    return names.stream()
        .map(name -> channel.columns().get(name.indexIn(channel.columns())))
        .toList();
  }

  /** Returns the program with {@code include} statements, or empty if it has no such channel. */
  public static Optional<ParsedProgram> expand(ParsedProgram program) {
    List<Declaration> declarations = program.declarations();
    for (Declaration.Channel channel : program.declarations(Declaration.Channel.class)) {
      if (channel.reliable().isPresent()) {
        ReliableChannels ends = new ReliableChannels(channel, channel.reliable().get());
        declarations = declarations.stream().flatMap(ends::replace).toList();
      }
    }
    return Optional.of(program.withDeclarations(declarations)).filter(one -> !one.equals(program));
  }

  private Stream<Declaration> replace(Declaration declaration) {
    if (declaration.equals(channel)) {
      return Stream.of(alias("key", key), alias("payload", payload));
    }
    return Stream.of(
        declaration instanceof Declaration.Component component
            ? withReceiver(withSender(component))
            : declaration);
  }

  private Declaration alias(String name, List<Declaration.Column> columns) {
    List<TypeName> types = columns.stream().map(Declaration.Column::type).toList();
    TypeName type =
        switch (types.size()) {
          case 0 -> new TypeName.Simple("int", span);
          case 1 -> types.getFirst();
          default -> new TypeName.Tuple(types, span);
        };
    return new Declaration.TypeAlias(own(name), type, span);
  }

  private Declaration.Component withSender(Declaration.Component component) {
    List<Declaration> body = component.body().stream().map(this::redirect).toList();
    if (body.equals(component.body())) {
      return component;
    }
    Term address = new Term.Variable("self::address", span);
    Term slot =
        from.isEmpty() ? value(from) : new Term.Call(SlotFunction.NAME, List.of(value(from)), span);
    Rule posting =
        Rule.deriving(
            literal(own("posted"), List.of(address, slot, value(key), value(payload))),
            List.of(
                literal(
                    own("sent"),
                    Statements.joined(List.of(address), variables(channel.columns())))));
    return including(component.withBody(body), posting, "sender", SENDER_TABLES);
  }

  private Declaration redirect(Declaration statement) {
    if (statement instanceof Declaration.RuleStatement(Rule rule)
        && rule.head().relation().equals(channel.name())) {
      Rule.Head head =
          Rule.Head.of(
              BodyItem.Literal.of(own("sent"), TermTree.of(rule.head()), rule.head().span()));
      return new Declaration.RuleStatement(new Rule(Rule.Kind.NOW, head, rule.body(), rule.span()));
    }
    return statement;
  }

  private Declaration.Component withReceiver(Declaration.Component component) {
    if (!Statements.reads(component.body(), channel.name())) {
      return component;
    }
    Rule delivery =
        Rule.deriving(
            literal(channel.name(), variables(channel.columns())),
            List.of(literal(own("delivered"), List.of(value(key), value(payload)))));
    return including(component, delivery, "receiver", RECEIVER_TABLES);
  }

  private Declaration.Component including(
      Declaration.Component component, Rule adapter, String file, List<String> durable) {
    List<Declaration> added =
        List.of(
            new Declaration.RuleStatement(adapter),
            new Declaration.Include("lib/reliable/" + file + ".ded", prefix, span));
    return new Declaration.Component(
        component.name(),
        component.instances(),
        component.survives(),
        component
            .keeps()
            .map(kept -> Statements.joined(kept, durable.stream().map(this::own).toList())),
        component.ready(),
        Statements.joined(component.body(), added),
        component.nameSpan(),
        component.span());
  }

  /** Returns one term for some columns, as {@link #alias} types it. */
  private Term value(List<Declaration.Column> columns) {
    return switch (columns.size()) {
      case 0 -> new Term.Constant(Value.of(0), span);
      case 1 -> variables(columns).getFirst();
      default -> new Term.Tuple(variables(columns), span);
    };
  }

  private List<Term> variables(List<Declaration.Column> columns) {
    return columns.stream().map(column -> Statements.variable(column.name(), span)).toList();
  }

  private BodyItem.Literal literal(String relation, List<Term> columns) {
    return BodyItem.Literal.of(relation, columns, span);
  }

  private String own(String name) {
    return prefix + "::" + name;
  }
}
