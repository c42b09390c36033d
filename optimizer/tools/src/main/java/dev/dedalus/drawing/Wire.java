package dev.dedalus.drawing;

import dev.dedalus.placement.Gate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All that nodes of one part send to those of another.
 *
 * @param from a part, or {@code client}
 * @param to a part, or {@code client}; may be the same
 * @param gate the gate whose channels these are, if any
 */
record Wire(String from, String to, Optional<Gate> gate, List<Channel> channels) {
  private static final int CHANNELS_SHOWN = 3;

  Wire {
    channels = List.copyOf(channels);
  }

  /**
   * A line of a label.
   *
   * @param rate empty where the line only says more of those before
   */
  record Line(String text, String rate) {}

  /** How many messages a request causes. */
  double messages() {
    return channels.stream().mapToDouble(Channel::messages).sum();
  }

  boolean isRare() {
    return channels.stream().allMatch(Channel::isRare);
  }

  boolean connects(String one, String other) {
    return (from.equals(one) && to.equals(other)) || (from.equals(other) && to.equals(one));
  }

  /** The busiest channels, each with how its partition is found, and what else there is to say. */
  List<Line> label() {
    List<Channel> busy =
        channels.stream()
            .filter(channel -> !channel.isRare())
            .sorted(Comparator.comparingDouble(Channel::messages).reversed())
            .toList();
    List<Line> lines = new ArrayList<>();
    List<Channel> shown = busy.subList(0, Math.min(busy.size(), CHANNELS_SHOWN));
    for (int i = 0; i < shown.size(); i++) {
      String choice = shown.get(i).choice();
      lines.add(new Line(shown.get(i).shortName(), shown.get(i).rate()));
      boolean isLast = i + 1 == shown.size() || !shown.get(i + 1).choice().equals(choice);
      if (isLast && !choice.isEmpty()) {
        lines.add(new Line(choice, ""));
      }
    }
    others(busy.subList(shown.size(), busy.size()), lines);
    others(channels.stream().filter(Channel::isRare).toList(), lines);
    through().ifPresent(words -> lines.add(new Line(words, "")));
    return lines;
  }

  private Optional<String> through() {
    return gate.map(one ->
        switch (one.delivery()) {
          case ORDERED, ACKNOWLEDGED -> "through a gate";
          case KEYED -> "through a keyed gate";
          case JOINT -> "through a joint gate";
        });
  }

  private static void others(List<Channel> hidden, List<Line> lines) {
    if (!hidden.isEmpty()) {
      String name = hidden.getFirst().shortName();
      String names = hidden.size() == 1 ? name : name + " +" + (hidden.size() - 1);
      double messages = hidden.stream().mapToDouble(Channel::messages).sum();
      lines.add(
          hidden.getFirst().isRare()
              ? new Line("rarely " + names, "")
              : new Line(names, new Channel(names, "", messages).rate()));
    }
  }

  /** Everything, for whoever points at it or has it read. */
  String title() {
    String ends = from.equals(to) ? "among nodes of " + from : "from " + from + " to " + to;
    return ends
        + through().map(" "::concat).orElse("")
        + ", messages per request: "
        + channels.stream().map(Channel::text).collect(Collectors.joining("; "));
  }
}
