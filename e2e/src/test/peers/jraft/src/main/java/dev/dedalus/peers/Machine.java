package dev.dedalus.peers;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The replicated state. An entry is a sequence of puts. */
final class Machine extends StateMachineAdapter {
  private static final String FILE = "state";
  private static final int SESSION = 3;
  private static final int NUMBER = 7;
  private static final int KEY = 15;
  private static final int VALUE = 31;
  private static final Versioned NOTHING = new Versioned(0, new byte[0]);

  private final Map<Key, Versioned> values = new ConcurrentHashMap<>();
  private final Map<Integer, LastPut> sessions = new HashMap<>();
  private long version;

  private record Key(long high, long low) {
    static Key of(ByteBuffer frames, int frame) {
      return new Key(frames.getLong(frame + KEY), frames.getLong(frame + KEY + Long.BYTES));
    }

    /** Keys differ only in the low bits of their digits, which the default would mix badly. */
    @Override
    public int hashCode() {
      return Long.hashCode((high * 31 + low) * 0x9E3779B97F4A7C15L);
    }
  }

  private record Versioned(long version, byte[] value) {}

  private record LastPut(long number, long version) {}

  /** Returns the position after the frame that starts at a position. */
  static int end(ByteBuffer frames, int frame) {
    return frame + Character.BYTES + frames.getChar(frame);
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      ByteBuffer puts = entries.getData();
      for (int put = puts.position(); put < puts.limit(); put = end(puts, put)) {
        long stored = store(puts, put);
        if (entries.done() instanceof Front front) {
          front.reply(puts.getInt(put + SESSION), stored, NOTHING.value());
        }
      }
      if (entries.done() instanceof Front front) {
        front.run(Status.OK());
      }
    }
  }

  private long store(ByteBuffer puts, int put) {
    int session = puts.getInt(put + SESSION);
    long number = puts.getLong(put + NUMBER);
    LastPut last = sessions.get(session);
    if (last != null && last.number() >= number) {
      return last.version();
    }
    byte[] value = new byte[end(puts, put) - put - VALUE];
    puts.get(put + VALUE, value);
    values.put(Key.of(puts, put), new Versioned(++version, value));
    sessions.put(session, new LastPut(number, version));
    return version;
  }

  /** Answers a sequence of gets, on any thread. */
  void read(ByteBuffer gets, Front front) {
    for (int get = 0; get < gets.limit(); get = end(gets, get)) {
      Versioned found = values.getOrDefault(Key.of(gets, get), NOTHING);
      front.reply(gets.getInt(get + SESSION), found.version(), found.value());
    }
  }

  @Override
  public void onLeaderStart(long term) {
    IO.println("leader");
  }

  @Override
  public void onSnapshotSave(SnapshotWriter snapshot, Closure done) {
    Path file = Path.of(snapshot.getPath(), FILE);
    try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      out.writeLong(version);
      out.writeInt(sessions.size());
      for (var session : sessions.entrySet()) {
        out.writeInt(session.getKey());
        out.writeLong(session.getValue().number());
        out.writeLong(session.getValue().version());
      }
      out.writeInt(values.size());
      for (var entry : values.entrySet()) {
        out.writeLong(entry.getKey().high());
        out.writeLong(entry.getKey().low());
        out.writeLong(entry.getValue().version());
        out.writeChar(entry.getValue().value().length);
        out.write(entry.getValue().value());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    snapshot.addFile(FILE);
    done.run(Status.OK());
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader snapshot) {
    sessions.clear();
    values.clear();
    Path file = Path.of(snapshot.getPath(), FILE);
    try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      version = in.readLong();
      for (int left = in.readInt(); left > 0; left--) {
        sessions.put(in.readInt(), new LastPut(in.readLong(), in.readLong()));
      }
      for (int left = in.readInt(); left > 0; left--) {
        Key key = new Key(in.readLong(), in.readLong());
        values.put(key, new Versioned(in.readLong(), in.readNBytes(in.readChar())));
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
