package dev.dedalus.rewrite;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the author's line wherever a refusal mentions a generated rule. */
final class GeneratedRuleNames {
  private static final Pattern ID = Pattern.compile("\\bs[0-9]+\\.[0-9]+\\b");

  private GeneratedRuleNames() {}

  /** Adds the author's line to the ids of the rules that earlier steps have generated. */
  static Refusal annotate(Refusal refusal, Placement before) {
    return edit(
        refusal, id -> id + line(id, before).map(line -> " (from " + line + ")").orElse(""));
  }

  /** Replaces the ids in the refusal of a step whose own rules will never exist. */
  static Refusal replace(Refusal refusal, Placement after) {
    return edit(
        refusal,
        id -> line(id, after).map("the rule generated from "::concat).orElse("a generated rule"));
  }

  private static Refusal edit(Refusal refusal, UnaryOperator<String> name) {
    String message =
        ID.matcher(refusal.message())
            .replaceAll(id -> Matcher.quoteReplacement(name.apply(id.group())));
    return new Refusal(
        refusal.rewrite(),
        refusal.component(),
        refusal.rules(),
        refusal.condition(),
        refusal.literal(),
        refusal.line(),
        message,
        refusal.wouldHelp());
  }

  private static Optional<String> line(String id, Placement placement) {
    return placement.parts().stream()
        .flatMap(part ->
            part.rules().stream()
                .filter(rule -> rule.id().equals(id))
                .flatMap(rule ->
                    origin(rule, placement.program().component(part.component()).rules()).stream()))
        .findFirst()
        .map(span -> span.includedLine().orElse("line " + span.line()));
  }

  /** Returns the rule's own place, or that of a written rule that derives or reads its input. */
  private static Optional<Span> origin(CheckedRule generated, List<CheckedRule> written) {
    List<String> names =
        Stream.concat(generated.literals().stream(), Stream.of(generated.rule().head().literal()))
            .map(BodyItem.Literal::relation)
            .map(GeneratedNames::shown)
            .flatMap(name -> Stream.of(name, name.substring(name.lastIndexOf(':') + 1)))
            .toList();
    Stream<CheckedRule> related =
        names.stream()
            .flatMap(name ->
                Stream.concat(
                    written.stream()
                        .filter(
                            rule -> !rule.implied() && rule.shown().head().relation().equals(name)),
                    written.stream().filter(rule -> rule.reads(name))));
    return Stream.concat(Stream.of(generated), related)
        .map(rule -> rule.shown().span())
        .filter(span -> span.line() > 0)
        .findFirst();
  }
}
