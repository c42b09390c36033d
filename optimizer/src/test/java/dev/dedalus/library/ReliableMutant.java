package dev.dedalus.library;

import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.replicated.ShardKeySearch.Found;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;

/**
 * A fault in the files of {@code lib/reliable}, for each rule that the promise needs. The other
 * rules only save time or memory: a probe makes up for an acknowledgement, and for a held message.
 */
enum ReliableMutant implements IncludedTexts {
  NO_NUMBERS_WITHIN_A_TICK("index(; d, s, r))", "0)"),
  NUMBERS_REPEAT("numbered(d, s, r, g, n + i + 1, k, x)", "numbered(d, s, r, g, n + i, k, x)"),
  NO_GENERATION("self::generation(g)", "g = 1"),
  LAST_NUMBER_IS_NOT_STORED(
      ":+ numbered(d, s, r, g, n, _, _)", ":+ numbered(d, s, r, g, n, _, _), n < 0"),
  NO_OUTBOX(":+ numbered(d, s, r, g, n, k, x)", ":+ numbered(d, s, r, g, n, k, x), n < 0"),
  ACKNOWLEDGEMENT_OF_ANY_GENERATION(
      ":- ack(d, s, r, g, n)", ":- ack(d, s, r, _, n), last(d, s, r, g, _)"),
  NO_TIMER(":- outbox(_, s, _, _, _, _, _)", ":- outbox(_, s, _, _, 1, _, _)"),
  ANY_MESSAGE_IS_THE_OLDEST(", !outbox(d, s, r, g, n - 1, _, _)", ""),
  FIRINGS_ARE_NOT_COUNTED(":+ oldest(d, s, r, _, n, t)", ":+ oldest(d, s, r, _, n, t), t < 0"),
  PROBE_SKIPS_THE_OLDEST("probe@d(me, s, r, g, n - 1)", "probe@d(me, s, r, g, n)"),
  ONLY_ONE_PROBE("max(t, 16) % min(t, 16) == 0", "t == 2"),
  STATUS_IS_IGNORED("const resent_max = 1024", "const resent_max = 0"),
  STATUS_ACKNOWLEDGES_TOO_MUCH("n <= taken", "n <= taken + 2"),
  NO_RETRANSMISSION("n > taken,", "n < 0,"),
  PROBE_DOES_NOT_SKIP(":+ probe(p, s, r, g, low).", ":+ probe(p, s, r, g, low), low == 0."),
  NO_STATUS(":~ probe(p, s, r, g, low),", ":~ probe(p, s, r, g, low), low < 0,"),
  DUPLICATES_ARE_OFFERED("== (g, n - 1)", ">= (g, n - 1)"),
  EARLY_MESSAGES_ARE_OFFERED("== (g, n - 1)", "<= (g, n - 1)"),
  EARLY_MESSAGE_RAISES_THE_POSITION(
      "position(p, s, r, (g, 0))  :+ early(p, s, r, g, _,",
      "position(p, s, r, (g, n - 1)) :+ early(p, s, r, g, n,"),
  HELD_MESSAGES_SKIP_A_GAP(
      "position(p, s, r, (g, n)), held(", "position(p, s, r, (g, m)), n in m..m + 1, held("),
  ALL_STREAMS_DELIVER_AT_ONCE(", first(k, (p, s, g)).", "."),
  TWO_GENERATIONS_DELIVER_AT_ONCE(", first(k, (p, s, g)).", ", first(k, (p, s, _))."),
  NO_DELIVERY(":- taken(_, _, _, _, _, k, x)", ":- taken(_, _, _, _, n, k, x), n != 2"),
  POSITION_IS_NOT_STORED(":+ taken(p, s, r, g, n, _, _)", ":+ taken(p, s, r, g, n, _, _), n < 0"),
  ACKNOWLEDGED_ON_ARRIVAL(":~ taken(p, s, r, g, n, _, _)", ":~ data(p, s, r, g, n, _, _)");

  private final String original;
  private final String changed;

  ReliableMutant(String original, String changed) {
    this.original = original;
    this.changed = changed;
  }

  @Override
  public Found find(String from, String path) {
    Found found = new LibraryFiles().find(from, path);
    return path.startsWith("lib/reliable/") && found instanceof Present(IncludedText file)
        ? new Present(new IncludedText(file.name(), file.text().replace(original, changed)))
        : found;
  }
}
