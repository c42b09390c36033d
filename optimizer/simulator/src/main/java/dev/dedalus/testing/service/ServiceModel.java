package dev.dedalus.testing.service;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.evaluate.StepException;
import dev.dedalus.function.FunctionException;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.semantics.ReplicatedService.ServiceRule;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.StrictMatcher;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Handling;
import dev.dedalus.syntax.Rule;
import dev.dedalus.testing.service.ServiceRules.Tick;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The meaning of a replicated service: one node that never fails, and takes one request in each
 * tick (docs/write/replicated.md). Requests and replies have the client and the id as their first
 * columns, and requests have no {@code low}. For one thread.
 */
public final class ServiceModel {

  /** Stands for the reply of a message or a timer that has committed. */
  static final String HANDLED = "self::handled";

  /** The client and the id. */
  private static final int HEADER_COLUMNS = 2;

  private final ReplicatedService service;
  private final ServiceRules rules;

  /** Rejections come first, and the least of them overrides all other replies. */
  private final Comparator<Fact> precedence;

  /** Where a reply comes from: a rule, {@code otherwise}, or a failure. */
  public enum ReplySource {
    RULE,
    DEFAULT,
    FAILURE
  }

  /**
   * The result of a request.
   *
   * @param derived the rows of all relations in the request's tick
   * @param fired the rules that have derived a row
   * @param sent the messages, as requests without a client, in the order of their delivery
   */
  public record Outcome(
      ServiceState next,
      Fact reply,
      ReplySource source,
      List<Mistake> mistakes,
      List<Fact> derived,
      List<Rule> fired,
      List<Fact> sent) {
    private Outcome(
        ServiceState next,
        Fact reply,
        ReplySource source,
        List<Mistake> mistakes,
        List<Fact> derived,
        List<Rule> fired) {
      this(next, reply, source, mistakes, derived, fired, List.of());
    }

    /** Whether the reply is a rejection that no rule has derived. Its detail has no meaning. */
    public boolean isBuiltIn() {
      return source == ReplySource.FAILURE;
    }

    /** Whether the transaction has failed or was rejected. */
    public boolean isAborted() {
      return isRejection(reply);
    }

    /** Whether a server may send this reply. */
    public boolean allows(Fact sent) {
      int compared = 1 + RejectReply.DETAIL_COLUMN;
      return isBuiltIn()
          ? isRejection(sent)
              && sent.row().slice(0, compared).equals(reply.row().slice(0, compared))
          : sent.equals(reply);
    }
  }

  /** Compiles the rules of a service. */
  public ServiceModel(ReplicatedService service) {
    this.service = service;
    this.rules = new ServiceRules(service);
    List<String> replies = new ArrayList<>(List.of(RejectReply.NAME));
    service.source().declarations(Declaration.Reply.class).forEach(one -> replies.add(one.name()));
    this.precedence =
        Comparator.comparingInt((Fact reply) -> replies.indexOf(reply.relation()))
            .thenComparing(Fact::row);
  }

  /** Returns the service. */
  public ReplicatedService service() {
    return service;
  }

  /** Returns the one node, with the author's rules and without the meaning of their tables. */
  public Placement placement() {
    return rules.placement();
  }

  /** Returns one rule for each of the author's that can fire, in the order of the text. */
  public List<Rule> changingRules() {
    Set<ReplicatedService.Origin> seen = new HashSet<>();
    return rules.changing().stream()
        .filter(rule -> service.origin(rule.span()).filter(seen::add).isPresent())
        .map(this::underWrittenName)
        .toList();
  }

  private Rule underWrittenName(Rule rule) {
    String head = service.origin(rule.span()).orElseThrow().head();
    return rule.head().relation().matches("(self|raft)::.*")
        ? rule.with(Rule.Head.of(BodyItem.Literal.of(head, List.of(), rule.span())), rule.body())
        : rule;
  }

  /** Returns the declaration of a request. */
  public ServiceRequest request(String name) {
    return service.requests().stream()
        .filter(request -> request.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the state at the first start. */
  public ServiceState initial() {
    return ServiceState.initial(service);
  }

  /** Returns a state without the rows that have expired at a time. */
  public ServiceState expire(ServiceState state, long now) {
    return state.at(service, now);
  }

  /**
   * Returns the rows of the tables, the views and the facts between two requests.
   *
   * @throws StepException if a view exceeds a limit
   * @throws FunctionException if a function in a view throws
   */
  public List<Fact> rows(ServiceState state) {
    Tick tick = quiet(state);
    List<Fact> rows = new ArrayList<>(tick.rows());
    tick.constants().forEach((name, all) -> all.forEach(row -> rows.add(new Fact(name, row))));
    return rows;
  }

  Tick quiet(ServiceState state) {
    return rules.tick(state.rows());
  }

  /** Returns the key of a request, a message or a timer, or empty if it has none. */
  public Optional<Value> key(Fact request) {
    return request(request.relation()).shardKey().stream().mapToObj(request.row()::get).findFirst();
  }

  /** Returns a message or a firing as a request. */
  public static Fact withoutClient(String handler, Row fields) {
    return new Fact(
        handler,
        Row.of(
            Stream.concat(
                    Stream.of(Value.ClientValue.NOBODY, Value.of(0)), fields.values().stream())
                .toList()));
  }

  /** Returns the firings of the timers that are not suspended, by their deadlines. */
  public NavigableMap<Long, List<Fact>> timers(ServiceState state) {
    NavigableMap<Long, List<Fact>> timers = new TreeMap<>();
    for (Fact row : state.rows()) {
      ServiceState.table(service, row).due().stream()
          .filter(_ -> !state.suspended().contains(row))
          .forEach(due ->
              timers
                  .computeIfAbsent(
                      ((Value.IntValue) row.row().get(due)).value(), _ -> new ArrayList<>())
                  .add(withoutClient(Handling.FIRED + row.relation(), row.row())));
    }
    return timers;
  }

  /** Returns the state after a transaction has failed. Its timer is suspended. */
  public ServiceState afterFailure(ServiceState state, Fact request) {
    return firedRow(request).findFirst().map(state::suspending).orElse(state);
  }

  private static Stream<Fact> firedRow(Fact request) {
    return Stream.of(request)
        .filter(one -> one.relation().startsWith(Handling.FIRED))
        .map(one ->
            new Fact(
                one.relation().substring(Handling.FIRED.length()),
                one.row().slice(HEADER_COLUMNS, one.row().arity())));
  }

  /** Executes a request, a message or a firing, after the rows that are due have expired. */
  public Outcome execute(ServiceState state, Fact request, Stamp stamp) {
    Outcome outcome = attempt(state, request, stamp);
    return outcome.isAborted()
        ? new Outcome(
            afterFailure(outcome.next(), request),
            outcome.reply(),
            outcome.source(),
            outcome.mistakes(),
            outcome.derived(),
            outcome.fired())
        : outcome;
  }

  private Outcome attempt(ServiceState state, Fact request, Stamp stamp) {
    ServiceState before = expire(state, stamp.now());
    if (!isBackground(request)
        && bytes(request, HEADER_COLUMNS) > ReplicatedService.REQUEST_BYTES_MAX) {
      return refused(before, request, RejectReply.Kind.INVALID, "the request is too large");
    }
    List<Fact> given = new ArrayList<>(before.rows());
    given.add(request);
    given.add(new Fact(ReplicatedService.NOW, Row.of(Value.of(stamp.now()))));
    given.add(new Fact(ReplicatedService.REVISION, Row.of(Value.of(stamp.revision()))));
    try {
      return conclude(before, request, stamp, rules.tick(given));
    } catch (StepException | FunctionException | StrictMatcher.LimitException failure) {
      return refused(
          before, request, RejectReply.Kind.FAILED, String.valueOf(failure.getMessage()));
    }
  }

  private Outcome conclude(ServiceState before, Fact request, Stamp stamp, Tick tick) {
    List<Fact> answers =
        tick.replies().stream().filter(one -> answers(one, request)).sorted(precedence).toList();
    if (answers.isEmpty() && isBackground(request)) {
      answers = List.of(new Fact(HANDLED, request.row().slice(0, HEADER_COLUMNS)));
    }
    List<Mistake> mistakes = mistakes(request, answers, tick);
    if (answers.stream().noneMatch(ServiceModel::isRejection)) {
      Optional<Fact> error = abort(request, tick, mistakes);
      if (error.isPresent()) {
        return new Outcome(
            before, error.get(), ReplySource.FAILURE, mistakes, tick.rows(), tick.fired());
      }
    }
    Optional<String> otherwise = request(request.relation()).otherwise();
    if (answers.isEmpty() && otherwise.isPresent()) {
      return new Outcome(
          before,
          new Fact(otherwise.get(), request.row().slice(0, HEADER_COLUMNS)),
          ReplySource.DEFAULT,
          mistakes,
          tick.rows(),
          tick.fired());
    }
    if (answers.isEmpty()) {
      Fact failed = rejection(request, RejectReply.Kind.FAILED, "no rule has replied");
      return new Outcome(before, failed, ReplySource.FAILURE, mistakes, tick.rows(), tick.fired());
    }
    Fact reply = answers.getFirst();
    List<Fact> writes = isRejection(reply) ? List.of() : tick.writes();
    if (!request(request.relation()).isRead() && isTooLarge(reply, writes)) {
      return refused(before, request, RejectReply.Kind.FAILED, "a row or the reply is too large");
    }
    ServiceState next =
        isRejection(reply)
            ? before
            : expire(
                before.changed(
                    service,
                    Stream.concat(tick.deletions().stream(), firedRow(request)).toList(),
                    writes),
                stamp.now());
    List<Rule> fired = new ArrayList<>(tick.fired());
    if (!next.equals(before) && !service.views().isEmpty()) {
      // A command also fails if a view fails on the rows that it leaves.
      fired.addAll(quiet(next).fired());
    }
    return new Outcome(
        next,
        reply,
        ReplySource.RULE,
        mistakes,
        tick.rows(),
        fired,
        isRejection(reply) ? List.of() : messages(tick));
  }

  private List<Fact> messages(Tick tick) {
    return service.requests().stream()
        .flatMap(channel ->
            tick.messages().stream()
                .filter(one -> one.relation().equals(channel.name()))
                .map(Fact::row)
                .sorted()
                .map(row -> withoutClient(channel.name(), row)))
        .toList();
  }

  private static boolean sendsTooMuch(Tick tick) {
    return tick.messages().stream()
            .anyMatch(one -> bytes(one, 0) > ReplicatedService.REQUEST_BYTES_MAX)
        || tick.messages().stream()
            .collect(Collectors.groupingBy(Fact::relation, Collectors.counting()))
            .values()
            .stream()
            .anyMatch(count -> count > ReplicatedService.MESSAGES_MAX);
  }

  /** Whether a request is a message or a firing. */
  public boolean isBackground(Fact request) {
    return request(request.relation()).handling().isBackground();
  }

  /**
   * Returns the error with which a transaction aborts, and adds a failed operation to the mistakes.
   */
  private Optional<Fact> abort(Fact request, Tick tick, List<Mistake> mistakes) {
    FailedOperations.find(service, request(request.relation()), tick)
        .ifPresent(failure ->
            mistakes.addFirst(
                new Mistake(
                    Mistake.Kind.FAILED_OPERATION,
                    List.of(),
                    List.of(failure.rule()),
                    failure.cause())));
    return mistakes.stream()
        .filter(mistake ->
            mistake.kind() != Mistake.Kind.STRAY_REPLY && mistake.kind() != Mistake.Kind.NO_REPLY)
        .findFirst()
        .map(mistake ->
            rejection(request, RejectReply.Kind.FAILED, "the request " + mistake.predicate()))
        .or(() ->
            Optional.of(tick)
                .filter(ServiceModel::sendsTooMuch)
                .map(_ ->
                    rejection(request, RejectReply.Kind.FAILED, "the messages exceed a limit")))
        .or(() ->
            tick.writes().stream()
                .flatMap(write ->
                    service.rowRules().violated(write.relation(), write.row().values()).stream())
                .findFirst()
                .map(check ->
                    rejection(
                        request,
                        RejectReply.Kind.CONSTRAINT,
                        "a row would violate " + RowRules.shown(check))));
  }

  private boolean answers(Fact reply, Fact request) {
    return reply.row().slice(0, HEADER_COLUMNS).equals(request.row().slice(0, HEADER_COLUMNS))
        && (isRejection(reply) || request(request.relation()).replies().contains(reply.relation()));
  }

  /** A rejection is meant to override the other replies and the writes, so it excuses them. */
  private List<Mistake> mistakes(Fact request, List<Fact> answers, Tick tick) {
    List<Mistake> mistakes = new ArrayList<>();
    List<Fact> stray =
        tick.replies().stream().filter(one -> !answers(one, request)).sorted(precedence).toList();
    if (!stray.isEmpty()) {
      mistakes.add(mistake(Mistake.Kind.STRAY_REPLY, stray, tick));
    }
    List<Fact> changes =
        Stream.of(tick.writes(), tick.deletions(), tick.messages()).flatMap(List::stream).toList();
    if (!changes.isEmpty()
        && !answers.isEmpty()
        && request(request.relation()).handling().waits().contains(answers.getFirst().relation())) {
      mistakes.add(mistake(Mistake.Kind.WAITING_CHANGE, changes, tick));
    }
    boolean hasDefault = request(request.relation()).otherwise().isPresent();
    if (answers.isEmpty() && hasDefault && !changes.isEmpty()) {
      mistakes.add(mistake(Mistake.Kind.UNANSWERED_CHANGE, changes, tick));
    } else if (answers.isEmpty() && !hasDefault) {
      List<Rule> replying =
          request(request.relation()).caused().stream()
              .filter(rule -> rule.effect() == Effect.REPLY)
              .map(ServiceRule::rule)
              .toList();
      mistakes.add(new Mistake(Mistake.Kind.NO_REPLY, List.of(), replying, ""));
    }
    if (answers.isEmpty() || !isRejection(answers.getFirst())) {
      if (answers.size() > 1) {
        mistakes.add(mistake(Mistake.Kind.SEVERAL_REPLIES, answers, tick));
      }
      conflict(tick.writes())
          .ifPresent(rows -> mistakes.add(mistake(Mistake.Kind.CONFLICTING_WRITES, rows, tick)));
    }
    return mistakes;
  }

  private Optional<List<Fact>> conflict(List<Fact> writes) {
    Map<Fact, List<Fact>> byKey = new LinkedHashMap<>();
    for (Fact write : new ServiceState(writes).rows()) {
      if (ServiceState.table(service, write).register().isEmpty()) {
        byKey.computeIfAbsent(ServiceState.key(service, write), _ -> new ArrayList<>()).add(write);
      }
    }
    return byKey.values().stream().filter(rows -> rows.size() > 1).findFirst();
  }

  private Mistake mistake(Mistake.Kind kind, List<Fact> rows, Tick tick) {
    List<String> heads = rows.stream().map(Fact::relation).toList();
    return new Mistake(
        kind,
        rows,
        tick.fired().stream()
            .filter(rule ->
                heads.contains(rule.head().relation())
                    || service
                        .origin(rule.span())
                        .filter(origin -> heads.contains(origin.head()))
                        .isPresent())
            .toList(),
        "");
  }

  private static boolean isTooLarge(Fact reply, List<Fact> writes) {
    return Stream.concat(
            Stream.of(bytes(reply, HEADER_COLUMNS)), writes.stream().map(row -> bytes(row, 0)))
        .anyMatch(size -> size > ReplicatedService.ROW_BYTES_MAX);
  }

  /** Returns the size of a single column, or of the tuple of several. */
  private static int bytes(Fact fact, int firstColumn) {
    List<Value> columns = fact.row().slice(firstColumn, fact.row().arity()).values();
    return (columns.size() == 1
            ? CanonicalBytes.of(columns.getFirst())
            : CanonicalBytes.ofKey(columns))
        .length;
  }

  private static Outcome refused(
      ServiceState state, Fact request, RejectReply.Kind kind, String detail) {
    List<Fact> rows = new ArrayList<>(state.rows());
    rows.add(request);
    return new Outcome(
        state, rejection(request, kind, detail), ReplySource.FAILURE, List.of(), rows, List.of());
  }

  private static Fact rejection(Fact request, RejectReply.Kind kind, String detail) {
    Row row = request.row();
    return new Fact(
        RejectReply.NAME, Row.of(row.get(0), row.get(1), Value.of(kind.text()), Value.of(detail)));
  }

  static boolean isRejection(Fact reply) {
    return reply.relation().equals(RejectReply.NAME);
  }
}
