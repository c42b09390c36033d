package dev.dedalus.stored;

import dev.dedalus.syntax.Rule;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The channels of library revisions 1 to 3, which predate the declaration {@code may repeat}. */
public final class ReleasedChannels {
  private static final String SETTLED = "settled";

  private ReleasedChannels() {}

  /**
   * Whether a channel is {@code settled} of their Paxos. It only lets a proposer forget the votes
   * for slots that are already executed.
   *
   * @param readers all rules that read the channel
   */
  public static boolean mayRepeat(String channel, Stream<Rule> readers) {
    if (!channel.equals(SETTLED) && !channel.endsWith("::" + SETTLED)) {
      return false;
    }
    String prefix = channel.substring(0, channel.length() - SETTLED.length());
    List<Rule> rules = readers.toList();
    return rules.stream().allMatch(rule -> rule.kind() == Rule.Kind.FORGET)
        && rules.stream()
            .map(rule -> rule.head().relation())
            .collect(Collectors.toSet())
            .equals(Set.of(prefix + "vote", prefix + "chosen"));
  }
}
