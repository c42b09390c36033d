package dev.dedalus.syntax;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The clause {@code reliable from a to b} of a channel.
 *
 * @param from the columns of the sender's key; none if all messages of a node are ordered
 * @param to the columns of the receiver's key
 */
public record Reliability(
    List<Declaration.ColumnName> from, List<Declaration.ColumnName> to, Span span) {
  public Reliability {
    from = List.copyOf(from);
    to = List.copyOf(to);
  }

  @Override
  public String toString() {
    return from.equals(to)
        ? "reliable" + clause("by", to)
        : "reliable" + clause("from", from) + clause("to", to);
  }

  private static String clause(String word, List<Declaration.ColumnName> key) {
    String names = key.stream().map(Declaration.ColumnName::name).collect(Collectors.joining(", "));
    return key.isEmpty() ? "" : " " + word + " " + (key.size() == 1 ? names : "(" + names + ")");
  }
}
