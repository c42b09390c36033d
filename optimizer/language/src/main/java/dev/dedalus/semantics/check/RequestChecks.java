package dev.dedalus.semantics.check;

import dev.dedalus.semantics.IntRange;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A request is read by one component whose instance is clear, and answered by replies with an id.
 */
final class RequestChecks {
  private final ProgramScope program;
  private final Usage usage;
  private final DiagnosticCollector report;

  RequestChecks(ProgramScope program, Usage usage, DiagnosticCollector report) {
    this.program = program;
    this.usage = usage;
    this.report = report;
  }

  /** How a request is routed and answered; absent after a diagnostic. */
  Optional<Request> check(Declaration.Request request) {
    replies(request);
    Optional<ComponentScope> reader = reader(request);
    if (reader.isEmpty()) {
      return Optional.empty();
    }
    if (request.target().isPresent()) {
      boolean all = request.target().get().all();
      return target(request, request.target().get(), reader.get())
          .map(component ->
              routed(request, component, all ? Request.Target.ALL : Request.Target.ANY));
    }
    if (reader.get().instances() > 1) {
      report.add(
          DiagnosticCode.REQUEST_READERS,
          request.span(),
          "request `"
              + request.name()
              + "` is read by "
              + reader.get().instances()
              + " instances of `"
              + reader.get().name()
              + "`",
          "specify which instances receive it: `to any "
              + reader.get().name()
              + "` or `to all "
              + reader.get().name()
              + "`");
      return Optional.empty();
    }
    return Optional.of(routed(request, reader.get(), Request.Target.ONLY));
  }

  private Request routed(
      Declaration.Request request, ComponentScope component, Request.Target target) {
    List<String> replies = new ArrayList<>(request.replies());
    if (RejectRules.isDeclared(program)
        && !replies.isEmpty()
        && !replies.contains(RejectReply.NAME)) {
      replies.add(RejectReply.NAME);
    }
    return new Request(
        request.name(),
        component.name(),
        target,
        replies,
        request.exemptFromQuota(),
        ranges(request),
        defaults(request));
  }

  private Map<String, Value> defaults(Declaration.Request request) {
    Map<String, Value> defaults = new HashMap<>();
    for (Declaration.Column column : request.columns()) {
      Optional<Value> value = column.defaultValue().flatMap(program.constants()::evaluate);
      Optional<Type> type = type(request, column);
      if (value.isPresent() && type.isPresent()) {
        Typing.as(value.get(), type.get())
            .filter(typed -> isAllowed(typed, column))
            .ifPresentOrElse(
                typed -> defaults.put(column.name(), typed),
                () ->
                    report.add(
                        DiagnosticCode.TABLE_MIGRATION,
                        column.span(),
                        value.get() + " cannot be the default of `" + column.name() + "`",
                        "write a constant of the field's type and range; `id` and `low` have no default"));
      }
    }
    return defaults;
  }

  private boolean isAllowed(Value value, Declaration.Column column) {
    return !Request.AUTOMATIC_COLUMNS.contains(column.name())
        && column
            .range()
            .flatMap(bounds -> range(column, bounds))
            .map(range -> value instanceof Value.IntValue(long number) && range.contains(number))
            .orElse(true);
  }

  private Optional<Type> type(Declaration.Request request, Declaration.Column column) {
    return Stream.ofNullable(program.globals().get(request.name()))
        .flatMap(signature -> signature.columns().stream().skip(1))
        .filter(declared -> declared.name().equals(column.name()))
        .flatMap(declared -> declared.type().stream())
        .findFirst();
  }

  private SortedMap<String, IntRange> ranges(Declaration.Request request) {
    SortedMap<String, IntRange> ranges = new TreeMap<>();
    for (Declaration.Column column : request.columns()) {
      if (column.range().isPresent() && checkRangeAllowed(request, column)) {
        range(column, column.range().get()).ifPresent(range -> ranges.put(column.name(), range));
      }
    }
    return ranges;
  }

  private boolean checkRangeAllowed(Declaration.Request request, Declaration.Column column) {
    String refusal = "column `" + column.name() + "` cannot have a range, because ";
    if (Request.AUTOMATIC_COLUMNS.contains(column.name())) {
      invalidRange(column, refusal + "clients and routers fill it in", "remove the range");
      return false;
    }
    Optional<Type> other = type(request, column).filter(type -> !type.equals(Type.Basic.INT));
    other.ifPresent(type ->
        invalidRange(
            column,
            refusal + "its type is " + type,
            "remove the range, and send `reject` from a rule; only an int can have a range"));
    return other.isEmpty();
  }

  private Optional<IntRange> range(Declaration.Column column, Declaration.Bounds bounds) {
    Optional<Value> low = program.constants().evaluate(bounds.low());
    Optional<Value> high = program.constants().evaluate(bounds.high());
    if (low.isEmpty() || high.isEmpty()) {
      return Optional.empty();
    }
    String range = "the range " + low.get() + ".." + high.get() + " of `" + column.name() + "` ";
    if (!(low.get() instanceof Value.IntValue(long from))
        || !(high.get() instanceof Value.IntValue(long to))) {
      invalidRange(column, range + "is not an integer range", "give two bounds of type int");
      return Optional.empty();
    }
    if (from > to) {
      invalidRange(column, range + "is empty", "write the lower bound first; both are inclusive");
      return Optional.empty();
    }
    return Optional.of(new IntRange(from, to));
  }

  private void invalidRange(Declaration.Column column, String message, String help) {
    report.add(DiagnosticCode.REQUEST_RANGE, column.span(), message, help);
  }

  private Optional<ComponentScope> reader(Declaration.Request request) {
    List<Usage.Reader> readers = usage.readersOf(request.name());
    if (readers.isEmpty() && request.handling().isBackground()) {
      report.add(
          DiagnosticCode.REQUEST_NEVER_READ,
          request.span(),
          "no rule reads `" + request.name() + "`",
          "read it in a rule body: `" + request.name() + "{..}`");
      return Optional.empty();
    }
    if (readers.isEmpty()) {
      report.add(
          DiagnosticCode.REQUEST_NEVER_READ,
          request.span(),
          "no rule reads request `" + request.name() + "`",
          "read it in a rule body: `" + request.name() + "(client, ..)`");
      return Optional.empty();
    }
    Usage.Reader first = readers.get(0);
    if (readers.size() > 1) {
      Usage.Reader second = readers.get(1);
      report.add(
          DiagnosticCode.REQUEST_READERS,
          request.span(),
          "request `"
              + request.name()
              + "` is read in components `"
              + first.component()
              + "` and `"
              + second.component()
              + "`",
          "read it in one component, and forward it to the other on a channel",
          first.place(),
          second.place());
      return Optional.empty();
    }
    return component(first.component());
  }

  private Optional<ComponentScope> component(String name) {
    return program.components().stream()
        .filter(component -> component.name().equals(name))
        .findFirst();
  }

  private Optional<ComponentScope> target(
      Declaration.Request request, Declaration.Target target, ComponentScope reader) {
    Optional<ComponentScope> component = component(target.component());
    if (component.isEmpty()) {
      report.add(
          DiagnosticCode.UNKNOWN_COMPONENT,
          target.span(),
          "unknown component `" + target.component() + "`",
          Suggestion.or(
              target.component(),
              program.components().stream().map(ComponentScope::name).toList(),
              "name the component that reads the request"));
    } else if (!reader.name().equals(target.component())) {
      report.add(
          DiagnosticCode.REQUEST_TARGET,
          target.span(),
          "request `"
              + request.name()
              + "` goes to `"
              + target.component()
              + "`, which does not read it",
          "component `" + reader.name() + "` reads it");
      return Optional.empty();
    }
    return component;
  }

  private void replies(Declaration.Request request) {
    if (!request.replies().isEmpty()) {
      id(request.name(), "request", request.span());
    }
    for (String name : request.replies()) {
      Signature reply = program.globals().get(name);
      if (reply != null && reply.kind() == Relation.Kind.REPLY) {
        id(name, "reply", reply.span());
      } else if (!report.isFull()) {
        unknown(name, request.span());
      }
    }
  }

  private void unknown(String reply, Span place) {
    report.add(
        DiagnosticCode.UNKNOWN_RELATION,
        place,
        "`" + reply + "` is not a reply",
        Suggestion.or(
            reply,
            program.globals().values().stream()
                .filter(global -> global.kind() == Relation.Kind.REPLY)
                .map(Signature::name)
                .toList(),
            "declare it: `reply " + reply + "(id: int, ..);`"));
  }

  private void id(String relation, String noun, Span span) {
    Signature signature = program.globals().get(relation);
    if (signature == null || !signature.known()) {
      return;
    }
    boolean found =
        signature.columns().stream()
            .anyMatch(column ->
                column.name().equals("id") && column.type().equals(Optional.of(Type.Basic.INT)));
    if (!found) {
      report.add(
          DiagnosticCode.MISSING_ID,
          span,
          noun + " `" + relation + "` has no column `id: int`",
          "add the column `id: int`; it matches each reply to its request");
    }
  }
}
