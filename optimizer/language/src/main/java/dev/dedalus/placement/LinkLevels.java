package dev.dedalus.placement;

import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The levels of the channels at a joint gate (docs/internals/joint-steps.md#links-up). A channel's
 * level is the largest number of links up on a path to it within a tick, including itself.
 *
 * @param ofChannels omits the channels of level 0
 */
public record LinkLevels(Map<String, Integer> ofChannels) {
  /** The levels of a gate without links up. */
  public static final LinkLevels NONE = new LinkLevels(Map.of());

  public LinkLevels {
    ofChannels = Map.copyOf(ofChannels);
  }

  /** Returns the levels, or empty if a recursion within a tick passes through a link. */
  public static Optional<LinkLevels> of(Placement placement, Gate gate) {
    Set<String> up = gate.links().up();
    Map<String, Integer> channels = new HashMap<>();
    Map<String, Map<String, Integer>> byPart =
        Map.of(gate.from(), new HashMap<>(), gate.to(), new HashMap<>());
    for (boolean hasRisen = !up.isEmpty(); hasRisen; ) {
      hasRisen = false;
      for (Map.Entry<String, Map<String, Integer>> part : byPart.entrySet()) {
        Function<String, Map<String, Integer>> home =
            name -> gate.carries(name) ? channels : part.getValue();
        for (CheckedRule rule : placement.part(part.getKey()).rules()) {
          String head = rule.rule().head().relation();
          int level =
              (up.contains(head) ? 1 : 0)
                  + rule.literals().stream()
                      .map(BodyItem.Literal::relation)
                      .mapToInt(name -> home.apply(name).getOrDefault(name, 0))
                      .max()
                      .orElse(0);
          boolean isInTick = rule.rule().kind() == Rule.Kind.NOW || gate.carries(head);
          if (isInTick && level > home.apply(head).getOrDefault(head, 0)) {
            home.apply(head).put(head, level);
            hasRisen = true;
          }
        }
      }
      if (channels.values().stream().anyMatch(level -> level > up.size())) {
        return Optional.empty();
      }
    }
    return Optional.of(new LinkLevels(channels));
  }

  /** The number of levels in a tick. */
  public int count() {
    return 1 + ofChannels.values().stream().mapToInt(Integer::intValue).max().orElse(0);
  }

  /** Returns the level of a channel. */
  public int of(String channel) {
    return ofChannels.getOrDefault(channel, 0);
  }
}
