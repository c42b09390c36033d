package dev.dedalus.semantics;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The constraints and {@code converts} statements of a service, as checked rules. The first literal
 * of each rule has a variable for every column of the row that it applies to, without the {@link
 * #ADDED_COLUMNS}.
 *
 * @param checks by table
 * @param conversions by the table that receives the rows, in the order of the text
 */
public record RowRules(
    Map<String, List<Rule>> checks, Map<String, List<Rule>> conversions, StrictMatcher matcher) {
  /** The last columns of each table in an expansion. They name the command that wrote the row. */
  public static final List<String> ADDED_COLUMNS = List.of("raft_index", "raft_ordinal");

  /** A row that cannot be converted. The message is a clause that says why. */
  public static final class UnconvertibleException extends Exception {
    UnconvertibleException(String cause) {
      super(cause);
    }
  }

  /** Returns the checks of a table. */
  public List<Rule> checksOf(String table) {
    return checks.getOrDefault(table, List.of());
  }

  /** Returns the conversions into a table. */
  public List<Rule> conversionsTo(String table) {
    return conversions.getOrDefault(table, List.of());
  }

  /** Returns a check as the author wrote it, in backticks. */
  public static String shown(Rule check) {
    return check.body().stream()
        .skip(1)
        .filter(item -> !(item instanceof BodyItem.Binding))
        .map(Printer::print)
        .map(GeneratedNames::withMembers)
        .collect(Collectors.joining(", ", "`check ", "`"))
        .replace(FunctionRegistry.SELF, "");
  }

  /**
   * Returns the first check that a row violates. A condition whose expression fails does not hold.
   */
  public Optional<Rule> violated(String table, List<Value> row) {
    return checksOf(table).stream().filter(check -> !holds(check, row)).findFirst();
  }

  private boolean holds(Rule check, List<Value> row) {
    boolean[] holds = {false};
    match(check, row, match -> holds[0] |= match.fault().isEmpty());
    return holds[0];
  }

  /** Returns the row that a stored row becomes. */
  public List<Value> convert(Rule conversion, List<Value> row) throws UnconvertibleException {
    List<List<Value>> results = new ArrayList<>();
    Set<String> causes = new LinkedHashSet<>();
    match(
        conversion,
        row,
        match -> {
          match
              .values(conversion.head().arguments())
              .filter(result -> results.size() < 2 && !results.contains(result))
              .ifPresent(results::add);
          match.fault().ifPresent(fault -> causes.add(fault.cause()));
        });
    if (results.size() != 1) {
      causes.add(
          results.isEmpty()
              ? "the body of `converts` does not match"
              : "`converts` gives several rows");
    }
    if (!causes.isEmpty()) {
      throw new UnconvertibleException(causes.iterator().next());
    }
    return results.getFirst();
  }

  /** Returns the value of a term, if it has no variables. */
  public Optional<Value> constant(Term term) {
    List<Value> value = new ArrayList<>();
    matcher.match(List.of(), _ -> List.of(), match -> match.value(term).ifPresent(value::add));
    return value.stream().findFirst();
  }

  private void match(Rule rule, List<Value> row, Consumer<StrictMatcher.Match> found) {
    matcher.match(rule.body(), _ -> List.of(StrictMatcher.Candidate.of(row)), found);
  }
}
