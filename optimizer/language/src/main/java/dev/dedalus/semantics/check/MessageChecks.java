package dev.dedalus.semantics.check;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import java.util.List;
import java.util.Set;

/** A channel is read in one component, and a reply is sent or is the default of a request. */
final class MessageChecks {
  private MessageChecks() {}

  static void check(
      Declaration declaration, Usage usage, Set<String> defaults, DiagnosticCollector report) {
    if (declaration instanceof Declaration.Channel channel) {
      channel(channel, usage.readersOf(channel.name()), report);
    } else if (declaration instanceof Declaration.Reply reply
        && !usage.isSent(reply.name())
        && !defaults.contains(reply.name())) {
      report.add(
          DiagnosticCode.REPLY_NEVER_SENT,
          reply.span(),
          "no rule sends reply `" + reply.name() + "`",
          "send it with `" + reply.name() + "@client(..) :~ ..`, or remove the declaration");
    }
  }

  private static void channel(
      Declaration.Channel channel, List<Usage.Reader> readers, DiagnosticCollector report) {
    if (readers.size() > 1) {
      Usage.Reader first = readers.get(0);
      Usage.Reader second = readers.get(1);
      report.add(
          DiagnosticCode.CHANNEL_READERS,
          channel.span(),
          "channel `"
              + channel.name()
              + "` is read in components `"
              + first.component()
              + "` and `"
              + second.component()
              + "`",
          "declare a separate channel for each receiving component",
          first.place(),
          second.place());
    }
  }
}
