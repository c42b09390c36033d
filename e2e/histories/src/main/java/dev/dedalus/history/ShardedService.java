package dev.dedalus.history;

import dev.dedalus.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The sharded programs of the library: the requests of random clients, and the histories that they
 * may see. Each key must be linearizable by itself.
 */
public enum ShardedService implements Service {
  /** All requests of {@code kv}. Values recur, so that comparisons succeed. */
  KV {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      Value key = anyKey(random);
      Value value = anyValue(random);
      return switch (random.nextInt(12)) {
        case 0, 1, 2 -> new Call("put", List.of(key, value));
        case 3, 4, 5 -> new Call("get", List.of(key));
        case 6, 7 -> new Call("delete", List.of(key));
        case 8 -> new Call("create", List.of(key, value));
        case 9 -> new Call("delete_if", List.of(key, value));
        case 10 -> new Call("compare", List.of(key, value, anyValue(random)));
        default -> new Call("compare_exchange", List.of(key, value, anyValue(random)));
      };
    }

    @Override
    public boolean answersAlike(String request) {
      return !request.equals("get");
    }
  },

  /** The same requests. In both, a read that is sent again may return a newer value. */
  RAFT {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      return KV.next(own, random);
    }

    @Override
    public boolean answersAlike(String request) {
      return !request.equals("get");
    }
  },

  /** A read of {@code chain} that is sent again may return a newer value. */
  CHAIN {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      Value key = anyKey(random);
      return random.nextInt(5) < 3
          ? new Call("put", List.of(key, Value.of("v" + random.nextInt(100))))
          : new Call("get", List.of(key));
    }

    @Override
    public boolean answersAlike(String request) {
      return request.equals("put");
    }
  },

  /** Tokens must increase for each lock, also across splits. */
  SHARDED_LOCK {
    @Override
    public Call next(List<Operation> own, SplittableRandom random) {
      return PaxosService.lockCall(anyKey(random), own, random);
    }

    @Override
    public boolean canAnswerSo(List<Operation> history) {
      return Linearizability.holdsForEach(new LockModel(), history);
    }

    @Override
    public List<Call> last() {
      return forEachKey(lock -> new Call("acquire", List.of(lock, Value.of(LockModel.FOR_EVER))));
    }
  };

  /** Returns the keys. Going to two shards separates one of them, and going to four the others. */
  public static List<Value> keys() {
    return Stream.of("a", "b", "d").<Value>map(Value::of).toList();
  }

  @Override
  public String program() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public boolean canAnswerSo(List<Operation> history) {
    return Linearizability.holdsForEach(new StoreModel(), history);
  }

  @Override
  public List<Call> last() {
    return forEachKey(key -> new Call("get", List.of(key)));
  }

  private static List<Call> forEachKey(Function<Value, Call> call) {
    return keys().stream().map(call).toList();
  }

  private static Value anyKey(SplittableRandom random) {
    return keys().get(random.nextInt(keys().size()));
  }

  private static Value anyValue(SplittableRandom random) {
    return Value.of("v" + random.nextInt(3));
  }
}
