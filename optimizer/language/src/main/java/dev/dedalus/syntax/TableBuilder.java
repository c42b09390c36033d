package dev.dedalus.syntax;

import dev.dedalus.syntax.grammar.DedalusParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.antlr.v4.runtime.RuleContext;

/**
 * Tables from what the grammar read; their clauses stand in any order, and only {@code check}
 * repeats.
 */
final class TableBuilder {
  private final SyntaxErrors errors;
  private final Spans spans;
  private final TermBuilder terms;
  private final RuleBuilder rules;

  TableBuilder(SyntaxErrors errors, Spans spans, TermBuilder terms, RuleBuilder rules) {
    this.errors = errors;
    this.spans = spans;
    this.terms = terms;
    this.rules = rules;
  }

  /** A table with these columns. */
  Declaration table(DedalusParser.TableContext table, List<Declaration.Column> columns) {
    Optional<BodyItem.Literal> until = Optional.empty();
    List<List<Term>> init = List.of();
    Optional<List<String>> key = Optional.empty();
    Optional<Declaration.Keep> keep = Optional.empty();
    Optional<Declaration.ColumnName> shardedBy = Optional.empty();
    boolean storesAnswers = false;
    Optional<Declaration.ColumnName> expiresAt = Optional.empty();
    Optional<Declaration.ColumnName> firesAt = Optional.empty();
    List<Declaration.Check> checks = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (DedalusParser.TableClauseContext clause : table.tableClause()) {
      once(clause, seen);
      if (clause.atom() != null) {
        Span span = spans.of(clause.atom());
        until = Optional.of(rules.literal(false, false, clause.atom(), span));
      } else if (clause.CHECK() != null) {
        checks.add(new Declaration.Check(rules.body(clause.body()), spans.of(clause)));
      } else if (clause.INIT() != null) {
        init = clause.row().stream().map(row -> terms.terms(row.terms())).toList();
      } else if (clause.keep() != null) {
        keep = Optional.of(keep(clause.keep()));
      } else if (clause.STORES_ANSWERS() != null) {
        storesAnswers = true;
      } else if (clause.expiry != null) {
        expiresAt =
            Optional.of(
                new Declaration.ColumnName(clause.expiry.getText(), spans.of(clause.expiry)));
      } else if (clause.due != null) {
        firesAt =
            Optional.of(new Declaration.ColumnName(clause.due.getText(), spans.of(clause.due)));
      } else if (clause.shardKey() != null) {
        DedalusParser.NameContext column = clause.shardKey().name();
        shardedBy = Optional.of(new Declaration.ColumnName(column.getText(), spans.of(column)));
      } else {
        key = Optional.of(clause.name().stream().map(RuleContext::getText).toList());
      }
    }
    String name = table.relation().getText();
    return new Declaration.Table(
        name,
        columns,
        until,
        init,
        key,
        keep,
        shardedBy,
        storesAnswers,
        expiresAt,
        firesAt,
        checks,
        spans.of(table));
  }

  private void once(DedalusParser.TableClauseContext clause, Set<String> seen) {
    String word = clause.getStart().getText().strip().replaceAll("\\s+", " ");
    if (!seen.add(word) && clause.CHECK() == null) {
      errors.add(
          DiagnosticCode.SYNTAX,
          spans.of(clause.getStart()),
          "the table has more than one `" + word + "`",
          word.equals("init")
              ? "list all rows in one clause: `init (1), (2)`"
              : "remove the duplicate clause");
    }
  }

  private Declaration.Keep keep(DedalusParser.KeepContext keep) {
    return new Declaration.Keep(keep.MAX() != null, keep.name().getText(), spans.of(keep));
  }
}
