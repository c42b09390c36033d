package dev.dedalus.history;

import dev.dedalus.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The services of the library on Paxos: what random clients ask, and what they may see. */
public enum PaxosService implements Service {
  /** Two keys. Values recur, so that comparing succeeds. */
  KV {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      Value key = Value.of(oneOfTwo("k", random));
      Value value = Value.of(oneOfTwo("v", random));
      return switch (random.nextInt(10)) {
        case 0, 1, 2 -> new Call("put", List.of(key, value));
        case 3, 4, 5 -> new Call("get", List.of(key));
        case 6 -> new Call("delete", List.of(key));
        default -> {
          Value next = Value.of(oneOfTwo("w", random));
          yield random.nextBoolean()
              ? new Call("compare", List.of(key, value, next))
              : new Call("compare", List.of(key, next, value));
        }
      };
    }

    @Override
    public boolean canAnswerSo(List<Operation> history) {
      return Linearizability.holdsForEach(new StoreModel(), history);
    }

    @Override
    public List<Call> last() {
      return ofBoth(key -> new Call("get", List.of(key)));
    }
  },

  /** Two locks, asked for mostly with the token that the client had last. */
  LOCK {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      return lockCall(Value.of(oneOfTwo("k", random)), own, random);
    }

    @Override
    public boolean canAnswerSo(List<Operation> history) {
      return tokensRise(history) && Linearizability.holdsForEach(new LockModel(), history);
    }

    @Override
    public List<Call> last() {
      Value seconds = Value.of(LockModel.FOR_EVER);
      return ofBoth(lock -> new Call("acquire", List.of(lock, seconds)));
    }
  },

  /** Entries of two kinds, read and trimmed by offsets that are soon reached. */
  LOG {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      return switch (random.nextInt(6)) {
        case 0, 1, 2 -> new Call("append", List.of(Value.bytes(oneOfTwo("x", random))));
        case 3, 4 -> new Call("read", List.of(Value.of(random.nextInt(6))));
        default -> new Call("trim", List.of(Value.of(random.nextInt(4))));
      };
    }

    @Override
    public boolean canAnswerSo(List<Operation> history) {
      return Linearizability.holds(new LogModel(), history);
    }

    @Override
    public List<Call> last() {
      return LongStream.range(0, OFFSETS)
          .mapToObj(offset -> new Call("read", List.of(Value.of(offset))))
          .toList();
    }
  };

  /** Of a log so much is read at last. */
  private static final int OFFSETS = 12;

  /** A read bypasses the log, so it may return a newer value when it is sent again. */
  @Override
  public boolean answersAlike(String request) {
    return !request.equals("get") && !request.equals("read");
  }

  @Override
  public String program() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns a request for a lock, mostly with the token that the client was given last. */
  static Call lockCall(Value lock, List<Operation> own, SplittableRandom random) {
    Value seconds = Value.of(random.nextInt(3) == 0 ? 1 : LockModel.FOR_EVER);
    Value token = Value.of(random.nextInt(4) == 0 ? random.nextInt(8) : lastToken(own, lock));
    return switch (random.nextInt(5)) {
      case 0 -> new Call("renew", List.of(lock, token, seconds));
      case 1, 2 -> new Call("release", List.of(lock, token));
      default -> new Call("acquire", List.of(lock, seconds));
    };
  }

  private static String oneOfTwo(String prefix, SplittableRandom random) {
    return prefix + random.nextInt(2);
  }

  private static List<Call> ofBoth(Function<Value, Call> call) {
    return Stream.of("k0", "k1").map(Value::of).map(call).toList();
  }

  private static List<Operation> acquired(List<Operation> history) {
    return history.stream()
        .filter(each -> each.reply().isPresent() && each.mayBe("acquired"))
        .toList();
  }

  private static long lastToken(List<Operation> own, Value lock) {
    return acquired(own).stream()
        .filter(each -> each.argument(0).equals(lock))
        .mapToLong(each -> each.number(0).orElseThrow())
        .max()
        .orElse(0);
  }

  /** Over all locks: who asks later has a greater token. */
  private static boolean tokensRise(List<Operation> history) {
    for (Operation one : acquired(history)) {
      for (Operation other : acquired(history)) {
        boolean less = one.number(0).orElseThrow() < other.number(0).orElseThrow();
        if (one.end() < other.start() && !less) {
          return false;
        }
      }
    }
    return true;
  }
}
