package dev.dedalus.semantics;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Row;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A {@code service} as its author wrote it: one node that takes one request in each tick
 * (docs/write/replicated.md).
 *
 * @param written the program with its tests, and with the statements of its included files
 * @param source the same with its notation lowered
 * @param typed the same program as an ordinary one with a single node, without tests. It supplies
 *     the types of all relations, the facts and the functions, and does not have the service's
 *     meaning.
 * @param tables in the order of the text, like the rules and the requests
 * @param events the requests, and the derived relations that depend on a request. All other derived
 *     relations are views, which depend only on tables and facts.
 */
public record ReplicatedService(
    ParsedProgram written,
    ParsedProgram source,
    CheckedProgram typed,
    RowRules rowRules,
    List<Table> tables,
    List<ServiceRule> rules,
    List<ServiceRequest> requests,
    Set<String> events) {

  /** The built-in relation with the time of the request, in milliseconds since 1970. */
  public static final String NOW = "now";

  /** The built-in relation with a number that rises with every command. */
  public static final String REVISION = "revision";

  /** A request whose fields have more canonical bytes is rejected as {@code invalid}. */
  public static final int REQUEST_BYTES_MAX = 1 << 20;

  /**
   * A command fails if the columns of a written row, or of its reply, have more canonical bytes.
   */
  public static final int ROW_BYTES_MAX = 2 << 20;

  /** A transaction fails if it sends more messages on one channel. */
  public static final int MESSAGES_MAX = 1 << 16;

  public ReplicatedService {
    tables = List.copyOf(tables);
    rules = List.copyOf(rules);
    requests = List.copyOf(requests);
    events = Set.copyOf(events);
  }

  /**
   * A table. Columns are numbered from 0.
   *
   * @param key the columns that identify a row; all columns if the table declares neither a key nor
   *     a register
   * @param register present if a write replaces only a worse row
   * @param deadline the column of {@code expires at}
   * @param due the column of {@code fires at}
   * @param shardKey the column of {@code sharded by}
   */
  public record Table(
      String name,
      List<Relation.Column> columns,
      List<Integer> key,
      Optional<Relation.Register> register,
      OptionalInt deadline,
      OptionalInt due,
      OptionalInt shardKey,
      List<Row> init,
      Span span) {

    public Table {
      columns = List.copyOf(columns);
      key = List.copyOf(key);
      init = List.copyOf(init);
    }

    /** Whether two writes can have the same key, with no rule for which of them wins. */
    public boolean canConflict() {
      return register.isEmpty() && key.size() < columns.size();
    }
  }

  /** What a rule does with its head. */
  public enum Effect {
    /** Derives a view or an event. */
    DERIVE,
    /** Writes a row of a table. */
    WRITE,
    /** Deletes a row of a table. The head is the whole row, which the first literal reads. */
    DELETE,
    /** Sends a message. The head has the prefix {@link Handling#SENT}. */
    SEND,
    /** Sends a reply, or {@link RejectReply#NAME}. */
    REPLY
  }

  /** A rule in which the names of parameters and constants are resolved. */
  public record ServiceRule(Effect effect, Rule rule) {

    /** Returns the relation, table or reply in the head. */
    public String head() {
      return rule.head().relation();
    }

    /** Returns the literals of the body, including those of functions. */
    public List<BodyItem.Literal> literals() {
      return rule.literals();
    }

    /** Whether the body has a literal of this relation. */
    public boolean reads(String relation) {
      return literals().stream().anyMatch(literal -> literal.relation().equals(relation));
    }
  }

  /**
   * A request, a channel or a table of timers.
   *
   * @param replies its declared replies
   * @param shardKey the column of {@code sharded by}, where the client is column 0
   * @param caused the rules that can fire for this request, without those of views
   */
  public record ServiceRequest(
      String name,
      List<String> replies,
      Handling handling,
      OptionalInt shardKey,
      List<ServiceRule> caused) {

    public ServiceRequest {
      replies = List.copyOf(replies);
      caused = List.copyOf(caused);
    }

    /** Whether it is a read, which bypasses the log. Any other request is a command. */
    public boolean isRead() {
      return !handling.isBackground()
          && !has(Effect.WRITE)
          && !has(Effect.DELETE)
          && !has(Effect.SEND);
    }

    /** Returns the reply if no rule gives one. */
    public Optional<String> otherwise() {
      return handling.otherwise();
    }

    /** Returns a phrase such as {@code request `pay`}. */
    public String title() {
      return switch (handling.kind()) {
        case REQUEST, ALL_SHARDS -> "request `" + name + "`";
        case MESSAGE -> "message `" + name + "`";
        case TIMER -> "`" + Handling.shown(name) + "`";
      };
    }

    /** Whether a rule with this effect can fire. */
    public boolean has(Effect effect) {
      return caused.stream().anyMatch(rule -> rule.effect() == effect);
    }

    /** Whether a rule that reads this relation can fire. */
    public boolean reads(String relation) {
      return caused.stream().anyMatch(rule -> rule.reads(relation));
    }
  }

  /**
   * A rule as the author wrote it.
   *
   * @param number its place among the rules of the component, from 1
   */
  public record Origin(int number, String head, Declaration statement) {}

  private Declaration.Component declaration() {
    return written.declarations(Declaration.Component.class).getFirst();
  }

  /** Returns the author's rule from which the rule at a position was made. */
  public Optional<Origin> origin(Span position) {
    int number = 0;
    for (Declaration statement : declaration().body()) {
      String head =
          switch (statement) {
            case Declaration.RuleStatement(Rule rule) -> rule.head().relation();
            case Declaration.Update(Rule rule) -> rule.head().relation();
            case Declaration.Delete deletion -> deletion.rows().relation();
            default -> "";
          };
      number += head.isEmpty() ? 0 : 1;
      if (!head.isEmpty() && statement.span().hasSameStart(position)) {
        return Optional.of(new Origin(number, head, statement));
      }
    }
    return Optional.empty();
  }

  /** Returns the component, with the types of its relations. */
  public Component component() {
    return typed.components().getFirst();
  }

  /** Returns the table of this name. */
  public Optional<Table> table(String name) {
    return tables.stream().filter(table -> table.name().equals(name)).findFirst();
  }

  /** Returns the rules of the views. */
  public List<ServiceRule> views() {
    return rules.stream()
        .filter(rule -> rule.effect() == Effect.DERIVE && !events.contains(rule.head()))
        .toList();
  }

  /** Whether the service has channels or timers. */
  public boolean hasBackground() {
    return requests.stream().anyMatch(one -> one.handling().isBackground());
  }

  /** Whether the service depends on the time. Messages do, because their age is measured. */
  public boolean isTimed() {
    return hasBackground()
        || tables.stream().anyMatch(table -> table.deadline().isPresent())
        || rules.stream().anyMatch(rule -> rule.reads(NOW) || rule.reads(REVISION));
  }
}
