package dev.dedalus.testing;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Encodes a schedule as bytes, and as one word for {@code --replay}. The word is {@code r1}
 * followed by the bytes and their CRC-32 in URL-safe Base64. Numbers are varints, and each action
 * starts with its kind.
 */
final class ScheduleCodec {
  private static final String VERSION = "r1";
  private static final List<Action.NodeChange> CHANGES = List.of(Action.NodeChange.values());

  private ScheduleCodec() {}

  static String word(Schedule schedule) {
    byte[] bytes = encode(schedule);
    ByteBuffer all = ByteBuffer.allocate(bytes.length + Integer.BYTES);
    all.put(bytes).putInt(checksum(bytes));
    return VERSION + Base64.getUrlEncoder().withoutPadding().encodeToString(all.array());
  }

  /** Returns the schedule of a word, or empty if the word is incomplete or corrupt. */
  static Optional<Schedule> parse(String word) {
    if (!word.startsWith(VERSION)) {
      return Optional.empty();
    }
    try {
      byte[] all = Base64.getUrlDecoder().decode(word.substring(VERSION.length()));
      byte[] bytes = Arrays.copyOf(all, Math.max(0, all.length - Integer.BYTES));
      return ByteBuffer.wrap(all).position(bytes.length).getInt() == checksum(bytes)
          ? Optional.of(decode(bytes, Integer.MAX_VALUE))
          : Optional.empty();
    } catch (IllegalArgumentException | BufferUnderflowException corrupt) {
      return Optional.empty();
    }
  }

  private static int checksum(byte[] bytes) {
    CRC32 crc = new CRC32();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  static byte[] encode(Schedule schedule) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write(out, schedule.shards(), schedule.seed());
    for (Action action : schedule.actions()) {
      switch (action) {
        case Action.Step step -> {
          write(out, 0, step.process());
          writePicks(out, step.messages());
          writePicks(out, step.timers());
          write(out, step.forgetting());
        }
        case Action.GateEvent(int process, int index) -> write(out, 1, process, index);
        case Action.Drop(int process, Pick pick) ->
            write(out, 2, process, pick.group(), pick.rank());
        case Action.Elapse(long millis) -> write(out, 3, millis);
        case Action.NodeEvent event -> write(out, 4, CHANGES.indexOf(event.change()), event.node());
        case Action.Partition partition -> {
          write(out, 5);
          writeNodes(out, partition.from());
          writeNodes(out, partition.to());
          write(out, partition.twoWay() ? 1 : 0);
        }
        case Action.PartialStart start -> {
          write(out, 14, start.node());
          writeNodes(out, start.uncommitted());
        }
        case Action.Heal _ -> write(out, 6);
        case Action.Split _ -> write(out, 7);
        case Action.Statement(int index, int target) -> write(out, 8, index, target);
        case Action.Send send -> write(out, 9, send.client(), send.template(), send.target());
        case Action.Retry(int client, int target) -> write(out, 10, client, target);
        case Action.SetClock(int node, long millis) ->
            write(out, 11, node, millis < 0 ? 1 : 0, Math.abs(millis));
        case Action.SetBudget(int node, int work) -> write(out, 13, node, work);
        case Action.Repeat(int process, Pick pick) ->
            write(out, 12, process, pick.group(), pick.rank());
      }
    }
    return out.toByteArray();
  }

  /** Decodes a schedule with at most its first {@code actionsMax} actions. */
  static Schedule decode(byte[] bytes, int actionsMax) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int shards = read(in);
    int seed = read(in);
    List<Action> actions = new ArrayList<>();
    while (in.hasRemaining() && actions.size() < actionsMax) {
      actions.add(readAction(in));
    }
    return new Schedule(shards, seed, actions);
  }

  private static Action readAction(ByteBuffer in) {
    return switch (read(in)) {
      case 0 -> new Action.Step(read(in), readPicks(in), readPicks(in), read(in));
      case 1 -> new Action.GateEvent(read(in), read(in));
      case 2 -> new Action.Drop(read(in), new Pick(read(in), read(in), 0));
      case 3 -> new Action.Elapse(readLong(in));
      case 4 -> new Action.NodeEvent(CHANGES.get(read(in) % CHANGES.size()), read(in));
      case 5 -> new Action.Partition(readNodes(in), readNodes(in), read(in) == 1);
      case 6 -> new Action.Heal();
      case 7 -> new Action.Split();
      case 8 -> new Action.Statement(read(in), read(in));
      case 9 -> new Action.Send(read(in), read(in), read(in));
      case 10 -> new Action.Retry(read(in), read(in));
      case 11 -> new Action.SetClock(read(in), read(in) == 1 ? -readLong(in) : readLong(in));
      case 12 -> new Action.Repeat(read(in), new Pick(read(in), read(in), 0));
      case 13 -> new Action.SetBudget(read(in), read(in));
      case 14 -> new Action.PartialStart(read(in), readNodes(in));
      default -> throw new IllegalArgumentException("unknown kind of action");
    };
  }

  private static void writePicks(ByteArrayOutputStream out, List<Pick> picks) {
    write(out, picks.size());
    picks.forEach(pick -> write(out, pick.group(), pick.rank()));
  }

  private static List<Pick> readPicks(ByteBuffer in) {
    List<Pick> picks = new ArrayList<>();
    for (int left = read(in); left > 0; left--) {
      picks.add(new Pick(read(in), read(in), 0));
    }
    return picks;
  }

  private static void writeNodes(ByteArrayOutputStream out, List<Integer> nodes) {
    write(out, nodes.size());
    nodes.forEach(node -> write(out, node));
  }

  private static List<Integer> readNodes(ByteBuffer in) {
    List<Integer> nodes = new ArrayList<>();
    for (int left = read(in); left > 0; left--) {
      nodes.add(read(in));
    }
    return nodes;
  }

  private static void write(ByteArrayOutputStream out, long... numbers) {
    for (long number : numbers) {
      long rest = number;
      for (; rest > 0x7F; rest >>>= 7) {
        out.write((int) (rest & 0x7F) | 0x80);
      }
      out.write((int) rest);
    }
  }

  private static int read(ByteBuffer in) {
    long number = readLong(in);
    if (number > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("number too large");
    }
    return (int) number;
  }

  private static long readLong(ByteBuffer in) {
    long number = 0;
    for (int shift = 0; shift < 49; shift += 7) {
      byte next = in.get();
      number |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return number;
      }
    }
    throw new IllegalArgumentException("number too large");
  }
}
