package dev.dedalus.cli.dev;

import dev.dedalus.cli.query.ResultWriter;
import dev.dedalus.cli.running.ReplyText;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.courier.Columns;
import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.RowChange;
import dev.dedalus.evaluate.TickListener;
import dev.dedalus.evaluate.ir.Catalog;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.query.QueryTable;
import dev.dedalus.router.request.ProgramCatalogue;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Printer;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Attributes the changed rows and the fired rules to requests. In a service, the tick says which
 * transaction it executes. In another protocol, a request gets all steps up to the next request or
 * timer.
 */
final class RequestTrace {
  /** Both have the client and the id as their second and third columns. */
  private static final List<String> EXECUTING =
      List.of(RaftSchema.EXECUTES.qualified(), RaftSchema.READER.qualified());

  private static final String NO_ROOM = RaftSchema.LACKS_ROOM.qualified();
  private static final String SENT = RaftSchema.Role.SEND.of("");
  private static final String DEAD_LETTER = RaftSchema.BURIES.qualified();

  private final CheckedProgram program;
  private final RecentEntries entries;
  private final Map<String, FieldDetails> details;
  private final Map<String, Map<String, QueryTable>> tables = new HashMap<>();
  private final Map<String, ShownRule> rules = new HashMap<>();
  private final Set<String> watched = new HashSet<>(EXECUTING);
  private final Set<String> commands = new HashSet<>();
  private Optional<RecentEntries.Entry> current = Optional.empty();

  private record ShownRule(int place, String text, String head) {}

  RequestTrace(CheckedProgram program, RecentEntries entries) {
    this.program = program;
    this.entries = entries;
    this.details = ProgramCatalogue.details(program);
    QueryTable.of(program)
        .forEach(table ->
            tables
                .computeIfAbsent(table.component(), _ -> new HashMap<>())
                .put(table.stored(), table));
    program.components().stream()
        .flatMap(one -> one.rules().stream())
        .filter(rule -> !rule.implied())
        .forEach(this::addRule);
    watched.add(DEAD_LETTER);
    watched.add(NO_ROOM);
    program.service().stream()
        .flatMap(one -> one.requests().stream())
        .filter(one -> !one.isRead())
        .forEach(one -> {
          commands.add(one.name());
          watched.add(RouterProtocol.TRIGGER + one.name());
        });
  }

  private void addRule(CheckedRule rule) {
    String head = rule.rule().head().relation();
    if (program.service().isEmpty()) {
      rules.put(
          rule.id(),
          new ShownRule(rules.size(), RecentEntries.shortened(Printer.print(rule.shown())), head));
    } else if (RaftSchema.Role.isCopy(head)) {
      program
          .service()
          .get()
          .origin(rule.shown().span())
          .ifPresent(origin -> {
            watched.add(head);
            rules.put(
                rule.id(),
                new ShownRule(
                    origin.number(),
                    RecentEntries.shortened(
                        origin.number() + ": " + Printer.print(origin.statement())),
                    head));
          });
    }
  }

  /** Whether a request can share its step with others, and still be told apart. */
  boolean hasOwnTick(Message request) {
    return commands.contains(request.relation());
  }

  /** Ends the steps that belong to the latest request. */
  void endRequest() {
    current = Optional.empty();
  }

  void arrived(Message request) {
    Relation relation = program.global(request.relation());
    if (relation.kind() == Relation.Kind.REQUEST) {
      current =
          Optional.of(
              entries.open(
                  key(request.row().get(0), relation, request.row()),
                  () -> text(relation, request.row(), 1)));
    }
  }

  void replied(Message reply) {
    Relation relation = program.global(reply.relation());
    entries
        .find(key(reply.location(), relation, reply.row()))
        .ifPresent(entry -> {
          if (reply.relation().equals(RejectReply.NAME)) {
            Columns error = new Columns(reply.row().values());
            entry.replied(
                error.text(RejectReply.KIND_COLUMN) + ": " + error.text(RejectReply.DETAIL_COLUMN),
                true);
          } else {
            entry.replied(
                reply.relation().equals(RouterProtocol.name(ToRouter.NotYet.class))
                    ? "waits"
                    : text(relation, reply.row(), 0),
                false);
          }
        });
  }

  private static Object key(Value client, Relation relation, Row row) {
    int id = relation.columns().stream().map(Relation.Column::name).toList().indexOf("id");
    return id < 0 ? new Object() : Row.of(client, row.get(id));
  }

  private String text(Relation relation, Row row, int first) {
    FieldDetails declared = details.getOrDefault(relation.name(), FieldDetails.NONE);
    StringJoiner text = new StringJoiner(", ", relation.name() + "{", "}");
    for (int i = first; i < row.arity(); i++) {
      Relation.Column column = relation.columns().get(i);
      if (!ProgramCatalogue.filledByRouter(column)) {
        text.add(
            column.name()
                + ": "
                + ReplyText.text(
                    row.get(i), declared.type(new Field(column.name(), column.type()))));
      }
    }
    return text.toString();
  }

  /** A message or a timer has the last columns of the request that it is lowered to. */
  private String text(Fact trigger) {
    List<Relation.Column> columns =
        program.service().orElseThrow().typed().global(trigger.relation()).columns();
    int first = columns.size() - trigger.row().arity();
    StringJoiner text = new StringJoiner(", ", Handling.shown(trigger.relation()) + "{", "}");
    for (int i = 0; i < trigger.row().arity(); i++) {
      text.add(
          columns.get(first + i).name().replaceFirst("^raft_", "") + ": " + trigger.row().get(i));
    }
    return text.toString();
  }

  /** Returns the listener for one step. */
  TickListener listener(NodeValue node) {
    return new StepListener(node);
  }

  private final class StepListener implements TickListener {
    private final NodeValue node;
    private final Map<String, QueryTable> own;
    private final Map<String, Set<Row>> present = new HashMap<>();
    private final Map<ShownRule, Long> derivations = new HashMap<>();
    private final List<RowChange> changes = new ArrayList<>();

    StepListener(NodeValue node) {
      this.node = node;
      this.own = tables.getOrDefault(node.component(), Map.of());
    }

    @Override
    public void changed(Catalog.Role role, String relation, Row row, int sign) {
      if (role == Catalog.Role.NEXT && own.containsKey(relation)) {
        changes.add(new RowChange(relation, row, sign));
      } else if (role == Catalog.Role.RELATION && watched.contains(relation)) {
        Set<Row> rows = present.computeIfAbsent(relation, _ -> new HashSet<>());
        var _ = sign > 0 ? rows.add(row) : rows.remove(row);
      }
    }

    @Override
    public void derived(String rule, long difference) {
      ShownRule shown = rules.get(rule);
      if (shown != null) {
        derivations.merge(shown, difference, Long::sum);
      }
    }

    @Override
    public void tickEnded() {
      boolean isService = program.service().isPresent();
      (isService ? transaction() : current)
          .ifPresent(entry -> {
            changes.stream()
                .sorted(Comparator.comparingInt(RowChange::sign))
                .forEach(change -> entry.changed(() -> describe(change)));
            present.forEach((relation, rows) -> {
              if (relation.startsWith(SENT)) {
                rows.forEach(row -> entry.sent(new Fact(relation.substring(SENT.length()), row)));
              }
            });
            // The evaluator does not count the retractions of an aggregate, so its head must have a
            // row too.
            derivations.forEach((rule, count) -> {
              if (count > 0 && (!isService || any(rule.head()).isPresent())) {
                entry.fired(rule.place(), rule.text());
              }
            });
          });
      entries.allChanges += changes.size();
      changes.clear();
    }

    private Optional<Row> any(String relation) {
      return present.getOrDefault(relation, Set.of()).stream().findAny();
    }

    /** A message or a timer without room has no effect, and is shown when it runs again. */
    private Optional<RecentEntries.Entry> transaction() {
      if (any(NO_ROOM).isPresent()) {
        return Optional.empty();
      }
      for (String relation : present.keySet()) {
        if (relation.startsWith(RouterProtocol.TRIGGER) && any(relation).isPresent()) {
          Fact trigger =
              new Fact(
                  relation.substring(RouterProtocol.TRIGGER.length()), any(relation).orElseThrow());
          RecentEntries.Entry entry = entries.openBackground(trigger, text(trigger));
          any(DEAD_LETTER)
              .ifPresent(letter ->
                  entry.replied("dead letter: " + new Columns(letter.values()).text(3), true));
          return Optional.of(entry);
        }
      }
      Optional<Row> request =
          EXECUTING.stream().flatMap(relation -> any(relation).stream()).findFirst();
      return request.isPresent() || changes.isEmpty()
          ? request.flatMap(row -> entries.find(row.slice(1, 3)))
          : Optional.of(entries.open(new Object(), () -> "rows expire"));
    }

    private String describe(RowChange change) {
      QueryTable table = Objects.requireNonNull(own.get(change.relation()));
      Iterator<String> names = table.names().iterator();
      return ResultWriter.cells(table.shown(node, change.row()), table.types()).stream()
          .map(cell -> names.next() + ": " + cell)
          .collect(
              Collectors.joining(
                  ", ", (change.sign() > 0 ? "+ " : "- ") + table.name() + "{", "}"));
    }
  }
}
