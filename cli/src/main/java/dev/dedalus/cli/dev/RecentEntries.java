package dev.dedalus.cli.dev;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The latest requests, messages, timers and expiries, as the page shows them. Used by one thread.
 */
final class RecentEntries {
  static final int ENTRIES_MAX = 100;
  static final int CHANGES_MAX = 20;
  static final int CHARS_MAX = 1_000;

  private final SequencedMap<Object, Entry> entries = new LinkedHashMap<>();
  private long lastNumber;

  /** The number of all row changes, by which the page knows when to read the tables again. */
  long allChanges;

  private record Cause(long number, String title) {}

  /** The effects of one request, message, timer or expiry. */
  static final class Entry {
    private final long number;
    private final String title;
    private final List<String> changes = new ArrayList<>();
    private final SortedMap<Integer, String> rules = new TreeMap<>();
    private final List<Fact> undelivered = new ArrayList<>();
    private Optional<Cause> cause = Optional.empty();
    private long changeCount;
    private String reply = "";
    private boolean isError;

    private Entry(long number, String title) {
      this.number = number;
      this.title = shortened(title);
    }

    void replied(String text, boolean error) {
      reply = shortened(text);
      isError = error;
    }

    void changed(Supplier<String> row) {
      if (changeCount++ < CHANGES_MAX) {
        changes.add(shortened(row.get()));
      }
    }

    void sent(Fact message) {
      if (undelivered.size() < ENTRIES_MAX) {
        undelivered.add(message);
      }
    }

    void fired(int place, String rule) {
      rules.put(place, rule);
    }
  }

  static String shortened(String text) {
    return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "…";
  }

  /** Returns the entry with a key, and adds it if there is none. */
  Entry open(Object key, Supplier<String> title) {
    Entry entry = entries.computeIfAbsent(key, _ -> new Entry(++lastNumber, title.get()));
    if (entries.size() > ENTRIES_MAX) {
      entries.pollFirstEntry();
    }
    return entry;
  }

  /** Adds the entry of a message or a timer, with the oldest entry that has sent that message. */
  Entry openBackground(Fact trigger, String title) {
    Entry entry = open(new Object(), () -> title);
    for (Entry sender : entries.values()) {
      if (sender.undelivered.remove(trigger)) {
        entry.cause = Optional.of(new Cause(sender.number, sender.title));
        break;
      }
    }
    return entry;
  }

  Optional<Entry> find(Object key) {
    return Optional.ofNullable(entries.get(key));
  }

  /** Returns the entries, the newest first. */
  ArrayNode json() {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (Entry entry : entries.sequencedValues().reversed()) {
      ObjectNode json =
          all.addObject()
              .put("number", entry.number)
              .put("title", entry.title)
              .put("reply", entry.reply)
              .put("isError", entry.isError)
              .put("moreChanges", entry.changeCount - entry.changes.size());
      entry.cause.ifPresent(cause ->
          json.putObject("cause").put("number", cause.number()).put("title", cause.title()));
      entry.changes.forEach(json.putArray("changes")::add);
      entry.rules.values().forEach(json.putArray("rules")::add);
    }
    return all;
  }
}
