package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.READ;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.constant;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.variable;
import static dev.dedalus.semantics.replicated.Trees.variables;
import static dev.dedalus.value.Type.Basic.INT;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates the topics of the requests that can wait, for {@code lib/raft/waiting.ded}. A request
 * watches each table that it reads, narrowed to the key columns that equal its fields. Tables have
 * the numbers from 0, and a request as a whole has a negative one.
 */
final class WaitingRules {
  private record Pattern(ReplicatedService.Table table, List<Integer> columns) {}

  private final LoweredService service;
  private final GeneratedRules out;
  private final List<Pattern> patterns = new ArrayList<>();

  private WaitingRules(LoweredService service, GeneratedRules out) {
    this.service = service;
    this.out = out;
  }

  static void generate(LoweredService service, GeneratedRules out) {
    WaitingRules rules = new WaitingRules(service, out);
    int number = 0;
    for (Handler handler : service.handlers()) {
      if (handler.canWait()) {
        rules.request(handler, --number);
        rules.watch(handler);
        new Alarms(service, handler, out.at(handler.trigger().message().span())).generate();
      }
    }
    rules.patterns.forEach(rules::publish);
    if (service.written().isTimed()) {
      out.derive(raft("consults"), raft("subscribes", ANY));
      out.derive(
          raft("wall_time", variable("t")), raft("subscribes", ANY), raft("agreed", variable("t")));
    }
    Stream.of("wall_time", "touched", "futile", "alarm_at")
        .forEach(name -> out.declare(raft(name, 0)));
    out.declare(raft("read_alarm_at", 0, 0));
    out.reply(ToRouter.NotYet.class);
    out.reply(ToRouter.Notification.class);
  }

  private void request(Handler handler, int number) {
    Handler.Message request = handler.trigger().message();
    List<Term> fields = variables(request.fields());
    Term topic = topic(number, request.fields(), fields);
    describe(request, number, IntStream.range(0, fields.size()).boxed().toList());
    if (handler.isRead()) {
      out.derive(
          raft("futile_read", READ, topic),
          raft("withheld_read", READ),
          atom(Names.of("read", request.name()), READ, ANY, ANY, fields));
    } else {
      out.derive(
          raft("futile", topic),
          raft("withheld"),
          atom(Names.of("command", request.name()), ANY, ANY, fields));
    }
  }

  private void watch(Handler handler) {
    Handler.Message request = handler.trigger().message();
    List<Rule> events =
        handler.rules().stream()
            .filter(rule -> rule.effect() == ReplicatedService.Effect.DERIVE)
            .map(ServiceRule::rule)
            .toList();
    List<EventKeys> fields =
        IntStream.range(0, request.fields().size())
            .mapToObj(
                field -> new EventKeys(request.name(), LoweredService.FIRST_FIELD + field, events))
            .toList();
    List<Rule> rules =
        handler.rules().stream().filter(FailureRules::isWritten).map(ServiceRule::rule).toList();
    List<Rule> views =
        ViewKeys.usedBy(rules, service.written().views().stream().map(ServiceRule::rule).toList());
    for (ReplicatedService.Table table : service.written().tables()) {
      Set<SortedMap<Integer, Integer>> reads = new LinkedHashSet<>();
      rules.forEach(rule ->
          readsOf(table, rule)
              .forEach(read ->
                  reads.add(
                      boundColumns(
                          table,
                          request,
                          (column, field) ->
                              fields.get(field).key(rule).isKey(read.arguments().get(column))))));
      if (views.stream().anyMatch(view -> readsOf(table, view).findAny().isPresent())) {
        // The sharding proof has shown that a view gives the request only rows of its key.
        reads.add(
            boundColumns(
                table,
                request,
                (column, field) ->
                    table.shardKey().equals(OptionalInt.of(column))
                        && handler.key().equals(OptionalInt.of(field))));
      }
      for (SortedMap<Integer, Integer> bound : reads) {
        Pattern pattern = new Pattern(table, List.copyOf(bound.keySet()));
        if (!patterns.contains(pattern)) {
          patterns.add(pattern);
        }
        describe(request, patterns.indexOf(pattern), List.copyOf(bound.values()));
      }
    }
  }

  private static Stream<BodyItem.Literal> readsOf(ReplicatedService.Table table, Rule rule) {
    return rule.literals().stream().filter(read -> read.relation().equals(table.name()));
  }

  /** Maps key columns to fields that equal them. */
  private static SortedMap<Integer, Integer> boundColumns(
      ReplicatedService.Table table,
      Handler.Message request,
      BiPredicate<Integer, Integer> areEqual) {
    SortedMap<Integer, Integer> bound = new TreeMap<>();
    for (int column : table.key()) {
      IntStream.range(0, request.fields().size())
          .filter(field -> areEqual.test(column, field))
          .findFirst()
          .ifPresent(field -> bound.put(column, field));
    }
    return bound;
  }

  private void describe(Handler.Message request, int number, List<Integer> fields) {
    ByteBuffer positions = ByteBuffer.allocate(fields.size());
    fields.forEach(field -> positions.put(field.byteValue()));
    out.fact(
        atom(
            RouterProtocol.TOPIC,
            Trees.text(request.name()),
            number,
            constant(Value.BytesValue.wrap(positions.array()))));
  }

  private void publish(Pattern pattern) {
    ReplicatedService.Table table = pattern.table();
    List<Term> row = variables(table.columns());
    Term topic =
        topic(
            patterns.indexOf(pattern),
            pattern.columns().stream().map(table.columns()::get).toList(),
            pattern.columns().stream().map(row::get).toList());
    out.at(table.span())
        .derive(
            raft("touched", topic),
            raft("has_subscribers"),
            atom(Names.of("stale", table.name()), table.key().stream().map(row::get).toList()));
  }

  private Term topic(int number, List<Relation.Column> columns, List<Term> values) {
    String name = Names.of("topic", (number < 0 ? "request" : "table") + Math.abs(number));
    return new Packing(
            name,
            Trees.flatten(Relation.Column.class, new Relation.Column("number", INT), columns),
            out)
        .hash(Trees.flatten(Term.class, number, values));
  }
}
