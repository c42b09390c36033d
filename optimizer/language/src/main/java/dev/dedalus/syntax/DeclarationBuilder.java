package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusParser;
import dev.dedalus.value.StringLiteral;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.antlr.v4.runtime.RuleContext;
import org.jspecify.annotations.Nullable;

/** Statements other than rules, from what the grammar read. */
final class DeclarationBuilder {
  /** The statuses after which HTTP clients and proxies repeat a request, or which need a header. */
  private static final Set<String> RESERVED_STATUSES =
      Set.of("401", "405", "407", "408", "417", "421", "425", "426", "429");

  private final SyntaxErrors errors;
  private final Spans spans;
  private final TermBuilder terms;
  private final RuleBuilder rules;
  private final TypeBuilder types;

  DeclarationBuilder(
      SyntaxErrors errors, Spans spans, TermBuilder terms, RuleBuilder rules, TypeBuilder types) {
    this.errors = errors;
    this.spans = spans;
    this.terms = terms;
    this.rules = rules;
    this.types = types;
  }

  /** A declaration; the grammar knows no other kinds. */
  Declaration declaration(DedalusParser.DeclarationContext declaration) {
    return switch (declaration.getChild(0)) {
      case DedalusParser.TypeAliasContext alias ->
          new Declaration.TypeAlias(
              alias.relation().getText(), types.type(alias.type()), spans.of(alias));
      case DedalusParser.ConstantContext constant ->
          new Declaration.Const(
              constant.relation().getText(), terms.term(constant.term()), spans.of(constant));
      case DedalusParser.FactContext fact -> fact(fact);
      case DedalusParser.FunctionContext function -> function(function);
      case DedalusParser.ChannelContext channel -> channel(channel);
      case DedalusParser.RequestContext request -> request(request);
      case DedalusParser.ReplyContext reply -> reply(reply);
      case DedalusParser.TableContext table ->
          new TableBuilder(errors, spans, terms, rules)
              .table(table, columns(table.relation(), table.columns()));
      case DedalusParser.TimerContext timer ->
          new TimerBuilder(errors, spans, terms, rules).timer(timer);
      case DedalusParser.ForgetContext forget -> forget(forget);
      case DedalusParser.DeletionContext deletion ->
          new Declaration.Delete(
              rules.literal(false, false, deletion.atom(), spans.of(deletion.atom())),
              rules.body(deletion.body()),
              spans.of(deletion));
      case DedalusParser.UpdateContext update -> new Declaration.Update(rules.update(update));
      case DedalusParser.ConversionContext conversion ->
          new Declaration.Convert(
              conversion.relation().getText(),
              columns(conversion.relation(), conversion.columns()),
              rules.conversion(conversion));
      case DedalusParser.IncludeContext include -> include(include);
      case DedalusParser.TableRoleContext tables ->
          new Declaration.TableRole(
              Declaration.Role.valueOf(tables.role.getText().toUpperCase(Locale.ROOT)),
              tables.relations().relation().stream().map(RuleContext::getText).toList(),
              spans.of(tables));
      case DedalusParser.TableKeyContext key ->
          new Declaration.TableKey(
              key.relation().getText(),
              key.name().stream().map(RuleContext::getText).toList(),
              spans.of(key));
      case DedalusParser.RenameContext rename ->
          new Declaration.Rename(
              rename.former.getText(),
              rename.current.getText(),
              Optional.ofNullable(rename.row()).map(row -> terms.terms(row.terms())),
              spans.of(rename));
      case DedalusParser.PeerRecoveryContext recovery ->
          new Declaration.PeerRecovery(
              Optional.ofNullable(recovery.relation()).map(RuleContext::getText),
              Optional.ofNullable(recovery.merge()).map(this::merge),
              spans.of(recovery));
      default -> throw new IllegalStateException(declaration.getText());
    };
  }

  /** A component with the statements in its braces. */
  Declaration.Component component(
      DedalusParser.ComponentHeadContext head, List<Declaration> body, Span span) {
    if (head.COMPONENT() != null && head.REPLICATED() != null) {
      refuseRemovedForm(head);
    }
    return new Declaration.Component(
        head.role.getText(),
        Optional.ofNullable(head.instances).map(terms::term),
        head.SERVICE() != null ? Declaration.Form.SERVICE : Declaration.Form.PROTOCOL,
        Optional.ofNullable(head.survives).map(terms::term),
        Optional.ofNullable(head.relations()).map(DeclarationBuilder::kept),
        Optional.ofNullable(head.ready)
            .map(ready -> new Declaration.Readiness(ready.getText(), spans.of(ready))),
        body,
        spans.of(head.role),
        span);
  }

  private void refuseRemovedForm(DedalusParser.ComponentHeadContext head) {
    String name = head.role.getText();
    errors.add(
        DiagnosticCode.REMOVED_FORM,
        spans.of(head),
        "the form `component " + name + " replicated` was removed in version 0.7.0",
        "write `service "
            + name
            + "`, which keeps the stored data and the clients. A request then fails without effect"
            + " if it overflows, divides by zero, writes different rows for one key or gets"
            + " different replies; before, it committed a wrapped number or a part of its result");
  }

  private Declaration include(DedalusParser.IncludeContext include) {
    Span span = spans.of(include);
    if (include.name() == null && span.included().isEmpty()) {
      errors.add(
          DiagnosticCode.SYNTAX,
          span,
          "the included file has no prefix",
          "add a prefix for the names of the file, as in `include \"lib/quorum.ded\" as q;`");
    }
    return new Declaration.Include(
        StringLiteral.unquote(include.STRING().getText()),
        include.name() == null ? "" : include.name().getText(),
        span);
  }

  private Declaration.Merge merge(DedalusParser.MergeContext merge) {
    return new Declaration.Merge(
        merge.merged.getText(),
        terms.term(merge.peers),
        Optional.ofNullable(merge.cleared).map(RuleContext::getText),
        spans.of(merge));
  }

  private static List<String> kept(DedalusParser.RelationsContext relations) {
    List<String> names = names(relations);
    return names.equals(List.of("nothing")) ? List.of() : names;
  }

  /** A parameter of the program. */
  Declaration.Parameter parameter(DedalusParser.ParameterContext parameter) {
    List<Term> values = new ArrayList<>();
    parameter.term().forEach(term -> values.add(terms.term(term)));
    boolean hasDefault = parameter.BINDS() != null;
    boolean hasBounds = parameter.IN() != null;
    int size = values.size();
    return new Declaration.Parameter(
        parameter.name().getText(),
        types.type(parameter.type()),
        hasDefault ? Optional.of(values.getFirst()) : Optional.empty(),
        hasBounds
            ? Optional.of(new Declaration.Bounds(values.get(size - 2), values.get(size - 1)))
            : Optional.empty(),
        spans.of(parameter));
  }

  private Declaration fact(DedalusParser.FactContext fact) {
    List<Term> values = terms.terms(fact.terms());
    Span span = spans.of(fact);
    rules.arity(fact.relation().getText(), values.size(), span);
    return new Declaration.Fact(fact.relation().getText(), values, span);
  }

  private Declaration function(DedalusParser.FunctionContext function) {
    return new Declaration.Function(
        function.relation().getText(),
        columns(function.relation(), function.inputs),
        columns(function.relation(), function.results),
        function.PURE() != null,
        spans.of(function));
  }

  private Declaration channel(DedalusParser.ChannelContext channel) {
    List<Declaration.Column> columns = columns(channel.batch);
    List<Declaration.Column> rows = columns(channel.rows);
    String name = channel.relation().getText();
    rules.arity(name, columns.size() + rows.size(), spans.of(channel.relation()));
    return new Declaration.Channel(
        name,
        columns,
        rows,
        channel.MAY_REPEAT() != null,
        Optional.ofNullable(channel.shardKey()).map(key -> columnName(key.name())),
        Optional.ofNullable(channel.reliability()).map(this::reliability),
        spans.of(channel));
  }

  private Reliability reliability(DedalusParser.ReliabilityContext clause) {
    return new Reliability(
        key(clause.both != null ? clause.both : clause.sender),
        key(clause.both != null ? clause.both : clause.receiver),
        spans.of(clause));
  }

  private List<Declaration.ColumnName> key(DedalusParser.@Nullable KeyColumnsContext key) {
    return key == null ? List.of() : key.name().stream().map(this::columnName).toList();
  }

  private Declaration reply(DedalusParser.ReplyContext reply) {
    List<Declaration.Column> columns = new ArrayList<>(columns(reply.single));
    List<Declaration.Column> rows = columns(reply.rows);
    String name = reply.relation().getText();
    rules.arity(name, columns.size() + rows.size(), spans.of(reply.relation()));
    if (!rows.isEmpty()) {
      Span span = spans.of(reply.BAR().getSymbol());
      List<TypeName> types = rows.stream().map(Declaration.Column::type).toList();
      TypeName row = types.size() == 1 ? types.getFirst() : new TypeName.Tuple(types, span);
      columns.add(
          new Declaration.Column(Declaration.Reply.ROWS, new TypeName.SetOf(row, span), span));
    }
    List<Declaration.ColumnName> perShard = reply.name().stream().map(this::columnName).toList();
    return new Declaration.Reply(
        name, columns, rows, perShard, merging(reply), status(reply), spans.of(reply));
  }

  private Merging merging(DedalusParser.ReplyContext reply) {
    List<String> sums =
        reply.columns().stream()
            .flatMap(list -> list.column().stream())
            .filter(column -> column.SUM() != null)
            .map(column -> column.name().getText())
            .toList();
    if (reply.limit == null) {
      return new Merging(sums, OptionalInt.empty());
    }
    if (reply.rows != null && reply.limit.getText().matches("[1-9][0-9]{0,4}")) {
      return new Merging(sums, OptionalInt.of(Integer.parseInt(reply.limit.getText())));
    }
    errors.add(
        DiagnosticCode.OUT_OF_RANGE,
        spans.of(reply.limit),
        "this reply cannot have this limit",
        "limit a reply that has rows after `|`, to between 1 and 99999 rows");
    return Merging.NONE;
  }

  private int status(DedalusParser.ReplyContext reply) {
    if (reply.status == null) {
      return Declaration.Reply.OK;
    }
    String status = reply.status.getText();
    if (status.matches("20[01]|4[0-9][0-9]") && !RESERVED_STATUSES.contains(status)) {
      return Integer.parseInt(status);
    }
    errors.add(
        DiagnosticCode.OUT_OF_RANGE,
        spans.of(reply.status),
        "a reply cannot have this status",
        "use 200, 201, or a final error such as 400, 403, 404 or 409; other statuses tell clients to retry,"
            + " leave the outcome open, or allow no body");
    return Declaration.Reply.OK;
  }

  private Optional<String> otherwise(DedalusParser.RequestContext request) {
    List<DedalusParser.AnswerContext> marked =
        request.answer().stream().filter(answer -> answer.OTHERWISE() != null).toList();
    if (marked.size() > 1) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.of(marked.get(1)),
          "the request has more than one `otherwise`",
          "send the other replies from rules");
    }
    return marked.stream().findFirst().map(answer -> answer.relation().getText());
  }

  private Declaration request(DedalusParser.RequestContext request) {
    return new Declaration.Request(
        request.relation().getText(),
        columns(request.relation(), request.columns()),
        Optional.ofNullable(request.shardKey()).map(key -> columnName(key.name())),
        Optional.ofNullable(request.target())
            .map(target ->
                new Declaration.Target(
                    target.ALL() != null, target.relation().getText(), spans.of(target))),
        request.answer().stream().map(answer -> answer.relation().getText()).toList(),
        new Handling(
            request.FROM_ALL_SHARDS() == null ? Handling.Kind.REQUEST : Handling.Kind.ALL_SHARDS,
            otherwise(request),
            request.answer().stream()
                .filter(answer -> answer.WAITS() != null)
                .map(answer -> answer.relation().getText())
                .toList()),
        request.EXEMPT_FROM_QUOTA() != null,
        spans.of(request));
  }

  private Declaration.ColumnName columnName(DedalusParser.NameContext name) {
    return new Declaration.ColumnName(name.getText(), spans.of(name));
  }

  private Declaration forget(DedalusParser.ForgetContext forget) {
    BodyItem.Literal target = rules.literal(false, false, forget.atom(), spans.of(forget.atom()));
    if (!target.rows().isEmpty()) {
      errors.add(
          DiagnosticCode.SYNTAX,
          target.rows().getFirst().span(),
          "`forget` cannot be applied to the rows of a channel",
          "use `forget` on a table, or on a relation that `:+` rules persist");
    }
    return new Declaration.Forget(
        target.relation(), target.arguments(), rules.body(forget.body()), spans.of(forget));
  }

  private List<Declaration.Column> columns(
      DedalusParser.RelationContext relation, DedalusParser.@Nullable ColumnsContext list) {
    List<Declaration.Column> columns = columns(list);
    rules.arity(relation.getText(), columns.size(), spans.of(relation));
    return columns;
  }

  private List<Declaration.Column> columns(DedalusParser.@Nullable ColumnsContext list) {
    List<Declaration.Column> columns = new ArrayList<>();
    if (list != null) {
      for (DedalusParser.ColumnContext column : list.column()) {
        columns.add(column(column, list.getParent()));
      }
    }
    return columns;
  }

  private Declaration.Column column(DedalusParser.ColumnContext column, RuleContext declaration) {
    if (column.value != null
        && !(declaration instanceof DedalusParser.TableContext
            || declaration instanceof DedalusParser.RequestContext
            || (declaration instanceof DedalusParser.ChannelContext channel
                && channel.shardKey() != null))) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.of(column.value),
          "only a column of a table or a request can have a default",
          "remove the `=` and the value");
    }
    if (column.SUM() != null && !(declaration instanceof DedalusParser.ReplyContext)) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.of(column),
          "only a column of a reply can be a `sum`",
          "remove `sum`");
    }
    if (column.low != null && !(declaration instanceof DedalusParser.RequestContext)) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.between(column.low.getStart(), column.high.getStop()),
          "only a column of a request can have a range",
          "remove the range, or move it to the request that supplies the value");
    }
    return new Declaration.Column(
        column.name().getText(),
        types.type(column.type()),
        Optional.ofNullable(column.value).map(terms::term),
        Optional.ofNullable(column.low)
            .map(low -> new Declaration.Bounds(terms.term(low), terms.term(column.high))),
        spans.of(column));
  }

  private static List<String> names(DedalusParser.RelationsContext relations) {
    return relations.relation().stream().map(RuleContext::getText).toList();
  }
}
