package dev.dedalus.admin.health;

import dev.dedalus.evaluate.RequestBudget;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The environment variables that set the budget of a request in a node. */
public final class BudgetVariables {
  private static final String WORK = "DEDALUS_REQUEST_WORK";
  private static final String BYTES = "DEDALUS_REQUEST_BYTES";

  private BudgetVariables() {}

  /** Returns the variables for a budget. The default budget needs none. */
  public static SortedMap<String, String> of(RequestBudget budget) {
    SortedMap<String, String> variables = new TreeMap<>();
    if (budget.work() != RequestBudget.STANDARD.work()) {
      variables.put(WORK, Long.toString(budget.work()));
    }
    if (budget.bytes() != RequestBudget.STANDARD.bytes()) {
      variables.put(BYTES, Long.toString(budget.bytes()));
    }
    return variables;
  }

  /** Reads the budget. A variable that is no positive number has its default. */
  public static RequestBudget read(Map<String, String> environment) {
    return new RequestBudget(
        number(environment.get(WORK), RequestBudget.STANDARD.work()),
        number(environment.get(BYTES), RequestBudget.STANDARD.bytes()));
  }

  private static long number(@Nullable String text, long otherwise) {
    return text != null && text.matches("[1-9][0-9]{0,17}") ? Long.parseLong(text) : otherwise;
  }
}
