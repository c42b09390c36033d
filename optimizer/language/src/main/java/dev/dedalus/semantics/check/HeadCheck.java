package dev.dedalus.semantics.check;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import java.util.Optional;

/**
 * Checks rule heads: {@code :-} and {@code :+} derive locally, {@code :~} needs a location, and no
 * rule derives a relation that arrives or is constant.
 */
final class HeadCheck {
  private final Rule rule;
  private final Signature signature;
  private final DiagnosticCollector report;

  private HeadCheck(Rule rule, Signature signature, DiagnosticCollector report) {
    this.rule = rule;
    this.signature = signature;
    this.report = report;
  }

  static void check(Rule rule, Optional<Signature> signature, DiagnosticCollector report) {
    if (rule.kind().isWritten()) {
      signature.ifPresent(known -> new HeadCheck(rule, known, report).check());
    }
  }

  private void check() {
    String name = "`" + signature.name() + "` ";
    switch (signature.kind()) {
      case REQUEST ->
          add(
              DiagnosticCode.WRITES_ARRIVAL,
              name + "is a request: clients send it, and a rule cannot derive it",
              "send a message on a channel instead");
      case TIMER, CLOCK, SIGNAL ->
          add(
              DiagnosticCode.WRITES_ARRIVAL,
              name + "is a timer: the clock fires it, and a rule cannot derive it",
              "use a different relation name in the rule head");
      case FACT, COMPONENT, SELF, ORDINAL, SHARD, SHARD_COUNT, GENERATION, INCARNATION ->
          add(
              DiagnosticCode.WRITES_CONSTANT,
              name + "is constant (" + signature.noun() + "), so a rule cannot derive it",
              "use a different relation name in the rule head");
      case CHANNEL, REPLY -> message();
      case LOCAL -> local();
    }
  }

  private void message() {
    boolean reply = signature.kind() == Relation.Kind.REPLY;
    String symbol = rule.kind().symbol();
    if (rule.kind() != Rule.Kind.SEND) {
      add(
          DiagnosticCode.ACROSS_COMPONENTS,
          "`"
              + symbol
              + "` derives rows locally; a "
              + signature.noun()
              + " must be sent with `:~`",
          "write `" + signature.name() + "@location(..) :~ ..`");
    } else if (rule.head().location().isEmpty()) {
      add(
          DiagnosticCode.MISSING_LOCATION,
          "the `:~` rule has no destination",
          "write `"
              + signature.name()
              + (reply ? "@client(..)`, with the client of the request" : "@node(..)`"));
    }
  }

  private void local() {
    if (rule.kind() == Rule.Kind.SEND) {
      add(
          DiagnosticCode.NOT_A_MESSAGE,
          "`"
              + signature.name()
              + "` is a "
              + signature.noun()
              + " of this component and cannot be sent",
          "declare a channel at the top level, and send the rows on that channel");
    } else if (rule.head().location().isPresent()) {
      add(
          DiagnosticCode.ACROSS_COMPONENTS,
          "`" + rule.kind().symbol() + "` derives rows locally, so its head cannot have a location",
          "send a message on a channel with `:~`, and derive the relation on the receiving node");
    }
  }

  private void add(DiagnosticCode code, String message, String help) {
    report.add(
        code,
        rule.head().span(),
        message,
        help,
        new Diagnostic.Related(signature.span(), "declared here"));
  }
}
