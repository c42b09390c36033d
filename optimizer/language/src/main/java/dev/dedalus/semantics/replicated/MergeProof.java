package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.BodyFlow;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves that the merged replies to a read {@code from all shards} are the reply of one node with
 * the rows of all shards (docs/internals/rewrites.md#the-merge-proof). It finds how each relation
 * of the read is {@link Spread}.
 */
public final class MergeProof {
  private static final String SHAPES =
      "a read from all shards can return rows that each come from one key, or add up a `count` or `sum`"
          + " whose tuple includes the key, as in `all(count(account))` and `figures{n} :~ totals{}, all(n else 0)`";

  /** How the rows of a relation on one node follow from its rows in the shards. */
  private sealed interface Spread {}

  /** Every shard has all rows. */
  private record Everywhere() implements Spread {}

  /**
   * The rows are the union of the shards' rows. Only the owner of the key in these columns has a
   * row.
   */
  private record Union(List<Integer> keys) implements Spread {}

  /** These columns are the sums over the shards, for each group of the other columns. */
  private record Sums(List<Integer> columns) implements Spread {}

  private static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Span span;

    RefusedException(Span span, String message) {
      super(message);
      this.span = span;
    }
  }

  private final ReplicatedService service;
  private final ReplicatedService.ServiceRequest request;
  private final Map<String, List<Rule>> rules = new HashMap<>();
  private final Map<String, Spread> known = new HashMap<>();
  private final Set<String> visited = new HashSet<>();

  private MergeProof(
      ReplicatedService service, ReplicatedService.ServiceRequest request, List<Rule> unsplit) {
    this.service = service;
    this.request = request;
    for (Rule rule : unsplit) {
      if (Stream.concat(request.caused().stream(), service.views().stream())
          .anyMatch(one -> one.rule().span().hasSameStart(rule.span()))) {
        rules.computeIfAbsent(rule.head().relation(), _ -> new ArrayList<>()).add(rule);
      }
    }
    service
        .tables()
        .forEach(table ->
            known.put(
                table.name(),
                table.shardKey().isPresent()
                    ? new Union(List.of(table.shardKey().getAsInt()))
                    : new Everywhere()));
  }

  /**
   * Returns the first error of each such read.
   *
   * @param unsplit the rules while they still have their {@code else}
   */
  public static List<Diagnostic> check(ReplicatedService service, List<Rule> unsplit) {
    List<Diagnostic> errors = new ArrayList<>();
    List<Declaration.Request> declared = service.source().declarations(Declaration.Request.class);
    for (int i = 0; i < declared.size(); i++) {
      try {
        if (declared.get(i).handling().spansShards()) {
          new MergeProof(service, service.requests().get(i), unsplit).prove(declared.get(i).span());
        }
      } catch (RefusedException refused) {
        errors.add(
            new Diagnostic(
                DiagnosticCode.NOT_MERGEABLE,
                refused.span,
                String.valueOf(refused.getMessage()),
                SHAPES));
      }
    }
    return errors;
  }

  private void prove(Span span) throws RefusedException {
    require(
        request.isRead() && request.handling().waits().isEmpty(),
        span,
        "a request from all shards cannot write, send or wait");
    require(
        service.typed().sharding().isDeclared(),
        span,
        "no request has `sharded by`, so this one sees all rows without `from all shards`");
    List<Declaration.Reply> replies =
        service.source().declarations(Declaration.Reply.class).stream()
            .filter(one -> request.replies().contains(one.name()) && rules.containsKey(one.name()))
            .toList();
    require(
        replies.size() == 1 && !request.otherwise().equals(Optional.of(replies.getFirst().name())),
        span,
        "the rules of a read from all shards must send one kind of reply, which does not follow `otherwise`");
    for (String name : List.of(RejectReply.NAME, RejectReply.SHORT_NAME)) {
      for (Rule rule : rules(name)) {
        require(
            !(of(rule) instanceof Sums),
            rule.span(),
            "no shard knows this total, so it cannot decide a `reject`");
      }
    }
    reply(replies.getFirst());
  }

  private void reply(Declaration.Reply reply) throws RefusedException {
    List<String> columns =
        Stream.concat(reply.writtenColumns().stream(), reply.rows().stream())
            .map(Declaration.Column::name)
            .toList();
    List<Integer> sums = reply.merging().sums().stream().map(columns::indexOf).toList();
    List<Rule> all = rules(reply.name());
    if (reply.rows().isEmpty()) {
      require(all.size() == 1, reply.span(), "only one rule can send a reply with totals");
      totals(all.getFirst(), sums);
      return;
    }
    require(
        sums.stream().allMatch(column -> column >= reply.writtenColumns().size())
            && (sums.isEmpty() || reply.merging().limit().isEmpty()),
        reply.span(),
        "a reply with rows can have `sum` only after the `|`, and not together with `limit`");
    require(
        sums.isEmpty() || all.stream().filter(rule -> !rule.head().rows().isEmpty()).count() == 1,
        reply.span(),
        "only one rule can send rows with totals");
    boolean alwaysReplies = request.otherwise().isPresent();
    for (Rule rule : all) {
      Spread spread = of(rule);
      boolean isBare = rule.head().rows().isEmpty();
      require(
          rule.head().arguments().size() == reply.writtenColumns().size(),
          rule.span(),
          "this rule must send its rows after a `|`");
      require(
          (spread instanceof Sums(List<Integer> found) ? found : List.of())
              .equals(isBare ? List.of() : sums),
          rule.span(),
          "the totals of this rule must be exactly the columns that `"
              + reply.name()
              + "` marks with `sum`");
      alwaysReplies |= spread instanceof Everywhere && matchesEveryRequest(rule);
    }
    require(
        alwaysReplies,
        reply.span(),
        "a shard without rows would not reply; add `%s{} :~ %s{}.`"
            .formatted(reply.name(), request.name()));
  }

  /** A constant or a repeated variable in the request's literal is a condition. */
  private boolean matchesEveryRequest(Rule rule) {
    Set<String> variables = new HashSet<>();
    return rule.body().stream()
            .allMatch(item ->
                item instanceof BodyItem.Literal read
                    && !read.negated()
                    && read.relation().equals(request.name()))
        && TermTree.all(TermTree.of(rule.body())).stream()
            .allMatch(term ->
                term instanceof Term.Variable(String name, _)
                    ? !isConstant(name) && variables.add(name)
                    : term instanceof Term.Wildcard || term instanceof Term.Tuple);
  }

  /** Each shard must send exactly one reply, with 0 for a total of which it has no part. */
  private void totals(Rule rule, List<Integer> marked) throws RefusedException {
    List<BodyItem.Literal> reads = spreadReads(rule);
    Set<String> fixed =
        BodyFlow.of(service.typed())
            .binds(rule.body().stream().filter(item -> !reads.contains(item)).toList());
    SortedSet<Integer> totals = new TreeSet<>();
    require(
        !hasAggregate(rule),
        rule.span(),
        "compute this aggregate in a relation of its own, and read it with `else 0`");
    for (BodyItem.Literal read : reads) {
      List<Integer> sums =
          of(read.relation()) instanceof Sums(List<Integer> found) && !read.negated()
              ? found
              : List.of();
      require(
          !sums.isEmpty() && hasElse(read),
          read.span(),
          "a reply without rows can read only totals, each with `else 0`");
      for (int i = 0; i < read.arguments().size(); i++) {
        Term term = read.arguments().get(i);
        if (sums.contains(i) && term instanceof Term.Sugar fallback) {
          require(
              fallback.operands().getLast().equals(Trees.tuple(0)),
              read.span(),
              "the default of a total must be 0");
          totals.add(copied(rule, fallback.operands().getFirst()));
        } else {
          require(
              sums.contains(i) ? term instanceof Term.Wildcard : isFixed(term, fixed),
              read.span(),
              "the request must determine the group of this total");
        }
      }
    }
    require(
        List.copyOf(totals).equals(marked) && !readsTime(rule),
        rule.span(),
        "the totals of this rule must be exactly the columns marked `sum`, and it cannot read `now`");
  }

  private boolean isFixed(Term term, Set<String> fixed) {
    return term instanceof Term.Constant
        || (term instanceof Term.Variable(String name, _)
            && (fixed.contains(name) || isConstant(name)));
  }

  private boolean isConstant(String name) {
    return service.typed().parameters().containsKey(name)
        || service.source().declarations(Declaration.Const.class).stream()
            .anyMatch(one -> one.name().equals(name));
  }

  private List<Rule> rules(String relation) {
    return rules.getOrDefault(relation, List.of());
  }

  private Spread of(String relation) throws RefusedException {
    Spread spread = known.get(relation);
    if (spread != null) {
      return spread;
    }
    for (Rule rule : rules(relation)) {
      require(
          spread != null || visited.add(relation),
          rule.span(),
          "a read from all shards cannot use the recursive relation `" + relation + "`");
      Spread next = of(rule);
      require(
          spread == null || !(spread instanceof Sums || next instanceof Sums),
          rule.span(),
          "the total `" + relation + "` must have only one rule");
      spread =
          spread == null || spread.equals(next)
              ? next
              : new Union(keys(spread).stream().filter(keys(next)::contains).toList());
    }
    spread = spread == null ? new Everywhere() : spread;
    known.put(relation, spread);
    return spread;
  }

  private Spread of(Rule rule) throws RefusedException {
    List<BodyItem.Literal> reads = spreadReads(rule);
    if (reads.isEmpty()) {
      require(
          !readsTime(rule),
          rule.span(),
          "each shard has its own time, so read `now` together with the rows of a key");
      return new Everywhere();
    }
    for (BodyItem.Literal anchor : reads) {
      for (int column :
          anchor.negated() || hasElse(anchor) ? List.<Integer>of() : keys(of(anchor.relation()))) {
        RuleKey key = new RuleKey(rule);
        key.assume(anchor.arguments().get(column));
        if (isLocal(reads, anchor, key)) {
          return ofOneKey(rule, key);
        }
      }
    }
    BodyItem.Literal only = reads.getFirst();
    require(
        reads.size() == 1 && !only.negated() && !hasElse(only) && !hasAggregate(rule),
        rule.span(),
        "this rule combines rows that can be in different shards");
    return of(only.relation()) instanceof Sums(List<Integer> sums)
        ? copy(rule, only, sums)
        : new Union(List.of());
  }

  private boolean isLocal(List<BodyItem.Literal> reads, BodyItem.Literal anchor, RuleKey key)
      throws RefusedException {
    List<BodyItem.Literal> others = new ArrayList<>(reads);
    others.remove(anchor);
    for (BodyItem.Literal read : others) {
      if (!key.isInAny(read, keys(of(read.relation())))) {
        return false;
      }
    }
    return true;
  }

  /** Classifies a rule each of whose matches is in the shard of one key. */
  private static Spread ofOneKey(Rule rule, RuleKey key) throws RefusedException {
    List<Term> head = columns(rule);
    List<Integer> keys =
        IntStream.range(0, head.size()).filter(i -> key.isKey(head.get(i))).boxed().toList();
    List<Integer> sums = new ArrayList<>();
    for (int i = 0; i < head.size(); i++) {
      if (head.get(i) instanceof Term.Aggregate one
          && (keys.isEmpty() || one.kind() == Term.AggregateKind.INDEX)) {
        boolean isAdditive =
            one.kind() == Term.AggregateKind.SUM || one.kind() == Term.AggregateKind.COUNT;
        boolean countsRows = one.kind() == Term.AggregateKind.COUNT && one.arguments().isEmpty();
        List<Term> tuple =
            countsRows
                ? List.copyOf(TermTree.variables(TermTree.of(rule.body())).values())
                : Trees.flatten(Term.class, one.arguments(), one.keys());
        require(
            (isAdditive || !keys.isEmpty()) && tuple.stream().anyMatch(term -> includes(term, key)),
            one.span(),
            "the values of this aggregate in the shards do not add up to its total");
        sums.add(i);
      }
    }
    return keys.isEmpty() && !sums.isEmpty() ? new Sums(sums) : new Union(keys);
  }

  private static boolean includes(Term term, RuleKey key) {
    return key.isKey(term)
        || (term instanceof Term.Tuple tuple
            && tuple.elements().stream().anyMatch(one -> includes(one, key)));
  }

  /** A copy of totals must keep their groups apart. */
  private Spread copy(Rule rule, BodyItem.Literal read, List<Integer> sums)
      throws RefusedException {
    Set<String> fields =
        BodyFlow.of(service.typed())
            .binds(
                rule.body().stream()
                    .filter(item ->
                        item instanceof BodyItem.Literal one
                            && one.relation().equals(request.name()))
                    .toList());
    SortedSet<Integer> totals = new TreeSet<>();
    for (int i = 0; i < read.arguments().size(); i++) {
      Term term = read.arguments().get(i);
      if (!sums.contains(i)) {
        require(
            isFixed(term, fields)
                || (term instanceof Term.Variable && columns(rule).contains(term)),
            read.span(),
            "the head must keep each column by which this total is grouped");
      } else if (!(term instanceof Term.Wildcard)) {
        totals.add(copied(rule, term));
      }
    }
    return totals.isEmpty() ? new Union(List.of()) : new Sums(List.copyOf(totals));
  }

  /** Returns the column of the head to which a rule passes a shard's part of a total. */
  private int copied(Rule rule, Term total) throws RefusedException {
    require(
        total instanceof Term.Variable(String name, _)
            && !isConstant(name)
            && columns(rule).contains(total)
            && Collections.frequency(TermTree.all(TermTree.of(rule)), total) == 2,
        total.span(),
        "a shard knows only its part of this total, so a rule can only copy it to the head");
    return columns(rule).indexOf(total);
  }

  private List<BodyItem.Literal> spreadReads(Rule rule) throws RefusedException {
    List<BodyItem.Literal> reads = new ArrayList<>();
    for (BodyItem.Literal read : rule.literals()) {
      if (!(of(read.relation()) instanceof Everywhere)) {
        reads.add(read);
      }
    }
    return reads;
  }

  private static List<Integer> keys(Spread spread) {
    return spread instanceof Union(List<Integer> keys) ? keys : List.of();
  }

  private static List<Term> columns(Rule rule) {
    return Trees.flatten(Term.class, rule.head().arguments(), rule.head().rows());
  }

  private static boolean hasAggregate(Rule rule) {
    return columns(rule).stream().anyMatch(Term.Aggregate.class::isInstance);
  }

  private static boolean hasElse(BodyItem.Literal read) {
    return read.arguments().stream().anyMatch(Term.Sugar.class::isInstance);
  }

  private static boolean readsTime(Rule rule) {
    return rule.literals().stream().anyMatch(read -> read.relation().equals(ReplicatedService.NOW));
  }

  private static void require(boolean condition, Span span, String message)
      throws RefusedException {
    if (!condition) {
      throw new RefusedException(span, message);
    }
  }
}
