package dev.dedalus.analysis;

import static dev.dedalus.analysis.FirstStepRules.head;

import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that the watermark of a partition keeps rising while its tables grow
 * (docs/internals/rewrites.md#watermark-partitioning, condition {@code progress}). Histories do not
 * depend on this, but memory does.
 */
public final class WatermarkProgress {
  private static final String CONDITION = "progress";

  private final Watermarks watermarks;
  private final Map<String, Key> keys;
  private final EdbRelations edb;
  private final JoinedRelations joined;

  private WatermarkProgress(Watermarks watermarks, Map<String, Key> keys) {
    this.watermarks = watermarks;
    this.keys = keys;
    Part remainder = watermarks.remainder();
    this.edb = EdbRelations.ofPartitions(watermarks.placement(), remainder);
    this.joined =
        new JoinedRelations(
            watermarks.placement(),
            remainder,
            edb,
            Set.of(),
            Set.of(),
            FunctionalDependencies.NONE);
  }

  /** Returns the first violation, given keys on which the remaining rules agree. */
  public static Optional<Violation> check(Watermarks watermarks, Map<String, Key> keys) {
    WatermarkProgress progress = new WatermarkProgress(watermarks, keys);
    return watermarks.registers().keySet().stream()
        .flatMap(name -> progress.reported(name).or(() -> progress.starved(name)).stream())
        .findFirst();
  }

  private Optional<Violation> reported(String name) {
    Set<String> related = new HashSet<>();
    watermarks.readers(name).forEach(rule -> related.addAll(joined.joinedWith(head(rule))));
    return watermarks.feeds(name).stream()
        .filter(feed -> !related.contains(anchor(feed).relation()))
        .findFirst()
        .map(feed ->
            Violation.of(
                CONDITION,
                feed,
                anchor(feed),
                ("%s raises `%s` independently of the rows to forget, so only one "
                        + "partition would learn of each bound; let `forget` read a channel that "
                        + "`may repeat` instead")
                    .formatted(feed.id(), name)));
  }

  private Optional<Violation> starved(String name) {
    List<CheckedRule> feeds = watermarks.feeds(name);
    if (feeds.stream().allMatch(this::keyDeterminesValue)) {
      return Optional.empty();
    }
    Set<String> raising = raising(feeds);
    return watermarks.readers(name).stream()
        .filter(rule -> raising.stream().map(GeneratedNames::shown).noneMatch(head(rule)::equals))
        .findFirst()
        .map(rule ->
            Violation.ofHead(
                CONDITION,
                rule,
                ("`%1$s` could grow forever in a partition whose `%2$s` does not rise; add"
                        + " a rule that feeds `%2$s` from every row of `%1$s`")
                    .formatted(head(rule), name)));
  }

  /** Whether different values have different keys, so that rising values reach every partition. */
  private boolean keyDeterminesValue(CheckedRule feed) {
    RuleValues values =
        FunctionalDependencies.NONE.values(
            watermarks.placement(), watermarks.part().component(), feed);
    BodyItem.Literal anchor = anchor(feed);
    List<Integer> key =
        Objects.requireNonNull(keys.get(anchor.relation())).terms().stream()
            .map(term -> values.value(term, values.columns(anchor)))
            .toList();
    return values.express(values.value(value(feed)), key).isPresent();
  }

  /** The relations that get a row only together with an update of the watermark. */
  private Set<String> raising(List<CheckedRule> feeds) {
    Set<String> raising = new HashSet<>();
    feeds.stream()
        .filter(this::isUnconditional)
        .forEach(feed -> raising.add(anchor(feed).relation()));
    List<String> retained =
        KeptRelations.carried(
                watermarks.part().rules().stream()
                    .filter(rule -> rule.implied() || rule.reads(head(rule)))
                    .toList())
            .flatMap(name -> Stream.of(name, GeneratedNames.top(name)))
            .toList();
    Predicate<String> raisesNow = name -> raising.contains(name) && !retained.contains(name);
    boolean grown = true;
    while (grown) {
      grown = false;
      for (String name : joined.names()) {
        List<CheckedRule> rules = watermarks.feeds(name);
        if (!rules.isEmpty()
            && rules.stream()
                .allMatch(rule -> rule.positiveRelations().stream().anyMatch(raisesNow))) {
          grown |= raising.add(name);
        }
      }
    }
    return raising;
  }

  /** Whether a feed takes a value from every row of one relation. */
  private boolean isUnconditional(CheckedRule feed) {
    List<Term> leaves =
        TermTree.all(anchor(feed).arguments()).stream()
            .filter(term -> !(term instanceof Term.Wildcard || term instanceof Term.Tuple))
            .toList();
    return feed.rule().body().size() == 1
        && TermTree.variables(leaves).size() == leaves.size()
        && !TermTree.variables(List.of(value(feed))).isEmpty();
  }

  private Term value(CheckedRule feed) {
    Term column = feed.rule().head().arguments().get(watermarks.register(head(feed)).value());
    return column instanceof Term.Aggregate max ? max.arguments().getFirst() : column;
  }

  private BodyItem.Literal anchor(CheckedRule feed) {
    return edb.changing(feed).stream().filter(read -> !read.negated()).findFirst().orElseThrow();
  }
}
