package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The script and the rules of one test, from what the grammar read. */
final class ScriptBuilder {
  private final SyntaxErrors errors;
  private final Spans spans;
  private final TermBuilder terms;
  private final RuleBuilder rules;
  private final List<ScriptEvent> script = new ArrayList<>();
  private final List<Rule> written = new ArrayList<>();
  private final List<TestProperties.Property> properties = new ArrayList<>();
  private Optional<TestProperties.Model> model = Optional.empty();
  private boolean timed;

  ScriptBuilder(SyntaxErrors errors, Spans spans, TermBuilder terms, RuleBuilder rules) {
    this.errors = errors;
    this.spans = spans;
    this.terms = terms;
    this.rules = rules;
  }

  /** Adds a fault. */
  void fault(DedalusParser.FaultContext fault) {
    ScriptEvent.Members first = members(fault.members(0));
    ScriptEvent.Action action =
        fault.CRASH() != null
            ? new ScriptEvent.Crash(first)
            : fault.START() != null
                ? new ScriptEvent.Start(first)
                : fault.LOSE() != null
                    ? new ScriptEvent.Lose(first, members(fault.members(1)))
                    : new ScriptEvent.Heal(first, members(fault.members(1)));
    script.add(new ScriptEvent(time(fault.moment()), action, spans.of(fault)));
  }

  /** Adds a {@code wait} statement. */
  void waiting(DedalusParser.WaitingContext waiting) {
    OptionalLong millis =
        waiting.duration() == null
            ? OptionalLong.empty()
            : OptionalLong.of(
                new TimerBuilder(errors, spans, terms, rules).millis(waiting.duration(), 1));
    if (waiting.moment() != null && millis.isEmpty()) {
      refuse(spans.of(waiting), "`wait` without a duration cannot have a time", "write `wait;`");
    }
    script.add(
        new ScriptEvent(time(waiting.moment()), new ScriptEvent.Wait(millis), spans.of(waiting)));
  }

  /** Adds a {@code clients} statement. */
  void clients(DedalusParser.GeneratedClientsContext clients) {
    List<ScriptEvent.Template> templates = new ArrayList<>();
    for (DedalusParser.AtomContext atom : clients.atom()) {
      if (!terms.rows(atom.rows, atom.fields()).isEmpty()) {
        refuse(spans.of(atom), "a request in a test cannot have rows", "write `put(1, _)`");
      }
      templates.add(
          new ScriptEvent.Template(
              atom.relation().getText(),
              terms.columns(atom.values, atom.fields()),
              spans.of(atom)));
    }
    ScriptEvent.Action action =
        new ScriptEvent.Clients(
            number(clients.count.getText()),
            number(clients.requests.getText()),
            clients.ONCE() == null,
            templates);
    script.add(new ScriptEvent(time(clients.moment()), action, spans.of(clients)));
  }

  /** Makes the test a timed one. */
  void timed() {
    timed = true;
  }

  /** Adds a property, and returns its rule. */
  Optional<Rule> property(DedalusParser.PropertyContext property) {
    if (property.happening().body() == null) {
      refuse(spans.of(property), "a property needs a rule", "write `never NAME(..) :- ..`");
      return Optional.empty();
    }
    TestProperties.Kind kind =
        property.NEVER() != null
            ? TestProperties.Kind.NEVER
            : property.NOT() != null
                ? TestProperties.Kind.EVENTUALLY_NOT
                : TestProperties.Kind.EVENTUALLY;
    String relation = property.happening().head().relation().getText();
    TestProperties.Property added = new TestProperties.Property(kind, relation, spans.of(property));
    if (!properties.contains(added)) {
      properties.add(added);
    }
    return happening(property.happening());
  }

  /** Adds the model of a {@code linearizable} block. */
  void model(DedalusParser.ModelHeadContext head, List<Declaration> body) {
    if (model.isPresent()) {
      refuse(spans.of(head), "a test can have only one `linearizable` block", "merge the blocks");
    }
    List<String> ignored =
        head.relations() == null
            ? List.of()
            : head.relations().relation().stream().map(name -> name.getText()).toList();
    model =
        Optional.of(
            new TestProperties.Model(body, head.REJECTIONS() != null, ignored, spans.of(head)));
  }

  /** Adds a request of a named client. */
  void asked(DedalusParser.AskedContext asked) {
    Optional<String> client = Optional.of(asked.name().getText());
    request(client, asked.moment(), asked.head(), asked.members(), spans.of(asked));
  }

  /** Adds a request or a rule; returns the rule. */
  Optional<Rule> happening(DedalusParser.HappeningContext happening) {
    Span span = spans.of(happening);
    DedalusParser.HeadContext head = happening.head();
    if (happening.body() == null) {
      request(Optional.empty(), happening.moment(), head, happening.members(), span);
      return Optional.empty();
    }
    if (happening.moment() != null) {
      refuse(span, "a rule in a test cannot have a time", "write `pre(..) :- ..`");
    }
    if (happening.NOW() == null || head.location() != null) {
      refuse(
          span,
          "rules in a test check the final state, so they cannot use `:+`, `:~` or a location",
          "write `pre(..) :- ..`");
    }
    Rule rule = rules.rule(Rule.Kind.NOW, head, happening.body(), happening);
    written.add(rule);
    return Optional.of(rule);
  }

  private void request(
      Optional<String> client,
      DedalusParser.@Nullable MomentContext moment,
      DedalusParser.HeadContext head,
      DedalusParser.@Nullable MembersContext to,
      Span span) {
    if (head.location() != null || !terms.rows(head.rows, head.fields()).isEmpty()) {
      refuse(span, "a request in a test cannot have a location or rows", "write `put(1, 2);`");
    }
    ScriptEvent.Ask ask =
        new ScriptEvent.Ask(
            client,
            head.relation().getText(),
            terms.columns(head.values, head.fields()),
            Optional.ofNullable(to).map(this::members));
    script.add(new ScriptEvent(time(moment), ask, span));
  }

  private void refuse(Span span, String message, String help) {
    errors.add(DiagnosticCode.SYNTAX, span, message, help);
  }

  private ScriptEvent.Members members(DedalusParser.MembersContext members) {
    OptionalInt number =
        members.INTEGER() == null
            ? OptionalInt.empty()
            : OptionalInt.of(number(members.INTEGER().getText()));
    return new ScriptEvent.Members(members.name().getText(), number, spans.of(members));
  }

  private OptionalInt time(DedalusParser.@Nullable MomentContext moment) {
    if (moment == null) {
      return OptionalInt.empty();
    }
    int time = number(moment.INTEGER().getText());
    if (time > ScriptEvent.LATEST) {
      errors.add(
          DiagnosticCode.OUT_OF_RANGE,
          spans.of(moment),
          "time out of range: `" + moment.INTEGER().getText() + "`",
          "use a time from 0 to " + ScriptEvent.LATEST + "; only the order of the times matters");
    }
    return OptionalInt.of(time);
  }

  /** The number; of those that are too large for any use, the greatest int. */
  private static int number(String digits) {
    try {
      return Integer.parseInt(digits);
    } catch (NumberFormatException e) {
      return Integer.MAX_VALUE;
    }
  }

  /** The test. */
  Declaration.Test test(DedalusParser.TestHeadContext head, Span span) {
    List<Declaration.Const> parameters =
        head.setting().stream()
            .map(one ->
                new Declaration.Const(one.name().getText(), terms.term(one.term()), spans.of(one)))
            .toList();
    return new Declaration.Test(
        head.name().getText(),
        script,
        written,
        new TestProperties(timed, properties, model, parameters),
        span);
  }
}
