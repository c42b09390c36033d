package dev.dedalus.semantics;

import dev.dedalus.stored.ReleasedChannels;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the channels whose messages may be delivered several times
 * (docs/write/language.md#garbage-collection-with-forget).
 */
final class RepeatingChannels {
  private RepeatingChannels() {}

  static Set<String> of(ParsedProgram source, List<Component> components) {
    Set<String> repeating = new TreeSet<>();
    for (Declaration declaration : source.declarations()) {
      if (declaration instanceof Declaration.Channel channel
          && (channel.mayRepeat()
              || ReleasedChannels.mayRepeat(channel.name(), readers(channel.name(), components)))) {
        repeating.add(channel.name());
      }
    }
    return repeating;
  }

  private static Stream<Rule> readers(String channel, List<Component> components) {
    return components.stream()
        .flatMap(component -> component.rules().stream())
        .filter(rule -> rule.reads(channel))
        .map(CheckedRule::rule);
  }
}
