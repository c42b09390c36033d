package dev.dedalus.evaluate;

import dev.dedalus.evaluate.StepException.Limit;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Creates the errors for exceeded limits, for both engines. Each names the limit, says what to do,
 * and quotes the rules. Line numbers would not help, because a node runs the text of a plan.
 */
public final class LimitErrors {

  private static final int QUOTED_RULES_MAX = 3;
  private static final int RULE_CHARACTERS_MAX = 200;

  private final List<CheckedRule> rules;

  /** Creates the errors for a node with these rules. */
  public LimitErrors(List<CheckedRule> rules) {
    this.rules = List.copyOf(rules);
  }

  /** Returns the error for a step after whose last tick these relations were still changing. */
  public StepException ticks(long limit, Collection<String> relations) {
    return error(
        Limit.TICKS,
        "tick limit exceeded: %s still changed after "
            + number(limit)
            + " ticks of one step."
            + " Give the `:+` rules a condition that ends them",
        relations,
        rule -> rule.kind() == Rule.Kind.NEXT);
  }

  /** Returns the error for a relation that gained too many rows. */
  public StepException rows(long limit, String relation) {
    return error(
        Limit.ROWS,
        "row limit exceeded: %s gained more than "
            + number(limit)
            + " rows in one tick."
            + " Bound the rows that one request can derive",
        List.of(relation),
        rule -> true);
  }

  /** Returns the error for a tick that exhausted a fixed budget while it derived a relation. */
  StepException derivations(long limit, String relation) {
    return error(
        Limit.ROWS,
        "row limit exceeded: one tick derived more than "
            + number(limit)
            + " rows, the last of them for %s."
            + " Bound the rows that one request can derive",
        List.of(relation),
        rule -> true);
  }

  /** Returns the error for a range that is too large, in a rule that derives this relation. */
  public StepException range(long limit, String relation) {
    return error(
        Limit.RANGE,
        "range limit exceeded: a rule for %s enumerates more than "
            + number(limit)
            + " values."
            + " Check the bounds of the range before the rule uses them",
        List.of(relation),
        rule -> rule.body().stream().anyMatch(BodyItem.Range.class::isInstance));
  }

  /** Returns the error for a rule whose rows or values would not fit in the heap. */
  public StepException memory(int rule) {
    return memory(numbered(rule).map(one -> one.shown().head().relation()).orElse("a rule"));
  }

  /** Returns the error for a relation whose next rows would not fit in the heap. */
  public StepException memory(String relation) {
    return error(
        Limit.MEMORY,
        "memory limit exceeded: the rows that one step derives for %s do not fit in the heap."
            + " Give the process more memory, or bound the rows that one request can derive",
        List.of(relation),
        rule -> true);
  }

  /** Returns the error for a step that is out of work in the rule with this number. */
  StepException work(long limit, int rule) {
    return new StepException(
        Limit.WORK,
        "work limit exceeded: one step did more than "
            + number(limit)
            + " units of work."
            + " Join large relations by equal columns"
            + quote(rule),
        numbered(rule).map(one -> GeneratedNames.shown(one.shown().head().relation())).stream()
            .toList());
  }

  StepException requestWork(long limit) {
    return overBudget(limit, "units of work");
  }

  /** Returns the error for a request whose values are too large. */
  public StepException requestBytes(long limit) {
    return overBudget(limit, "bytes");
  }

  private static StepException overBudget(long limit, String unit) {
    return new StepException(
        Limit.BUDGET,
        "the request exceeded its budget of " + number(limit) + " " + unit,
        List.of());
  }

  /** Returns the error for a request that must wait, because a resource is full. */
  public StepException busy(String resource) {
    return new StepException(
        Limit.BUSY, "the " + resource + " has no room for the request at present", List.of());
  }

  /** Returns the error for a delivery or a firing that a {@link SendGuard} has refused. */
  public StepException noRoomForMessages() {
    return new StepException(
        Limit.BUSY,
        "the storage quota has no room for its messages, so it is tried again later; see"
            + " docs/operate/troubleshooting.md#messages-or-timers-are-stuck",
        List.of());
  }

  /** Returns the id and the text of the rule with this number, which is negative for none. */
  public Optional<String> describe(int rule) {
    return numbered(rule).map(one -> one.id() + " " + quote(one.shown()));
  }

  /** Returns the number of the first rule that derives a relation, or -1. */
  public int firstRuleOf(String relation) {
    return rules.stream().map(rule -> rule.rule().head().relation()).toList().indexOf(relation);
  }

  String id(int rule) {
    return numbered(rule).map(CheckedRule::id).orElse("");
  }

  private Optional<CheckedRule> numbered(int rule) {
    return rule < 0 ? Optional.empty() : Optional.of(rules.get(rule));
  }

  private StepException error(
      Limit limit, String text, Collection<String> relations, Predicate<Rule> suspect) {
    List<String> names = relations.stream().map(GeneratedNames::shown).distinct().sorted().toList();
    String subject = names.isEmpty() ? "the node's state" : "`" + String.join("`, `", names) + "`";
    return new StepException(limit, text.replace("%s", subject) + quote(names, suspect), names);
  }

  /** Returns the ending of an error that quotes one rule. */
  String quote(int rule) {
    return numbered(rule).map(one -> ". Rule: " + quote(one.shown())).orElse("");
  }

  private String quote(List<String> relations, Predicate<Rule> suspect) {
    List<String> quoted =
        rules.stream()
            .filter(rule -> !rule.implied())
            .map(CheckedRule::shown)
            .filter(rule -> relations.contains(rule.head().relation()) && suspect.test(rule))
            .map(LimitErrors::quote)
            .distinct()
            .toList();
    if (quoted.isEmpty()) {
      return "";
    }
    int shown = Math.min(quoted.size(), QUOTED_RULES_MAX);
    return (quoted.size() == 1 ? ". Rule: " : ". Rules: ")
        + String.join(", ", quoted.subList(0, shown))
        + (shown < quoted.size() ? " and " + (quoted.size() - shown) + " more" : "");
  }

  private static String quote(Rule rule) {
    String text = Printer.print(rule);
    return text.length() <= RULE_CHARACTERS_MAX
        ? "`" + text + "`"
        : "`" + text.substring(0, RULE_CHARACTERS_MAX) + " ...`";
  }

  private static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
