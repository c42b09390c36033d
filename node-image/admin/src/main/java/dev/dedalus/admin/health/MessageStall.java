package dev.dedalus.admin.health;

import java.util.Collection;
import java.util.stream.Collectors;

/** The text with which commands and the operator report stalled messages and timers. */
public final class MessageStall {
  /** The routers' gauge that is 1 for a stalled channel or table of timers. */
  public static final String METRIC = "dedalus_messages_stalled";

  /** The label with the name of the channel or the table. */
  public static final String LABEL = "channel";

  private MessageStall() {}

  /** Returns the problem and its repairs, without a final period. There must be a channel. */
  public static String describe(Collection<String> channels) {
    return "the messages or timers of "
        + channels.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "))
        + " are stalled for lack of memory; none is lost. Raise the memory limit, apply a corrected"
        + " program, or drop a channel's parked messages (library revision 6 or later); see"
        + " docs/operate/troubleshooting.md#messages-or-timers-are-stuck";
  }
}
