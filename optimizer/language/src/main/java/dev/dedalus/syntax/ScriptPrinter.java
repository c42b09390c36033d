package dev.dedalus.syntax;

import java.util.List;
import java.util.stream.Collectors;

/** Tests as text: what happens, then the rules. */
final class ScriptPrinter {
  private ScriptPrinter() {}

  static void print(Declaration.Test test, String indentation, StringBuilder out) {
    out.append("test ").append(test.name());
    TestProperties properties = test.properties();
    if (!properties.parameters().isEmpty()) {
      out.append(
          properties.parameters().stream()
              .map(one -> one.name() + " = " + Printer.print(one.expression()))
              .collect(Collectors.joining(", ", "(", ")")));
    }
    out.append(" {\n");
    if (properties.timed()) {
      out.append(indentation).append("  timed;\n");
    }
    for (ScriptEvent event : test.script()) {
      out.append(indentation).append("  ");
      print(event, out);
      out.append(";\n");
    }
    for (Rule rule : test.rules()) {
      out.append(indentation).append("  ");
      properties.stated().stream()
          .filter(property -> property.relation().equals(rule.head().relation()))
          .findFirst()
          .ifPresent(property -> out.append(property.kind().words).append(' '));
      RulePrinter.print(rule, out);
      out.append(".\n");
    }
    properties.model().ifPresent(model -> model(model, indentation + "  ", out));
    out.append(indentation).append('}');
  }

  private static void model(TestProperties.Model model, String indentation, StringBuilder out) {
    out.append(indentation).append("linearizable");
    if (model.comparesRejections()) {
      out.append(" with rejections");
    }
    if (!model.ignored().isEmpty()) {
      out.append(" ignoring ").append(String.join(", ", model.ignored()));
    }
    out.append(" {\n");
    new DeclarationPrinter(out).statements(model.body(), indentation + "  ");
    out.append(indentation).append("}\n");
  }

  static void print(ScriptEvent event, StringBuilder out) {
    event.time().ifPresent(time -> out.append('@').append(time).append(' '));
    switch (event.action()) {
      case ScriptEvent.Ask ask -> {
        ask.client().ifPresent(client -> out.append(client).append(": "));
        out.append(ask.request());
        TermPrinter.columns(ask.columns(), List.of(), out);
        ask.to().ifPresent(to -> members(" to ", to, out));
      }
      case ScriptEvent.Crash crash -> members("crash ", crash.members(), out);
      case ScriptEvent.Start start -> members("start ", start.members(), out);
      case ScriptEvent.Lose lose -> {
        members("lose ", lose.from(), out);
        members(" to ", lose.to(), out);
      }
      case ScriptEvent.Heal heal -> {
        members("heal ", heal.from(), out);
        members(" to ", heal.to(), out);
      }
      case ScriptEvent.Wait wait -> {
        out.append("wait");
        wait.millis().ifPresent(millis -> out.append(' ').append(millis).append("ms"));
      }
      case ScriptEvent.Clients clients -> clients(clients, out);
    }
  }

  private static void clients(ScriptEvent.Clients clients, StringBuilder out) {
    out.append("clients ").append(clients.count()).append(" send ").append(clients.requests());
    String separator = clients.retries() ? " of " : " once of ";
    for (ScriptEvent.Template template : clients.templates()) {
      out.append(separator).append(template.request());
      TermPrinter.columns(template.columns(), List.of(), out);
      separator = ", ";
    }
  }

  private static void members(String word, ScriptEvent.Members members, StringBuilder out) {
    out.append(word).append(members.component());
    members.number().ifPresent(number -> out.append(' ').append(number));
  }
}
