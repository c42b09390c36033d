package dev.dedalus.simulation;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;

/** 64-bit hashes of values and states. The hash of a set is the sum of its elements' hashes. */
public final class Fingerprint {
  private Fingerprint() {}

  /** Combines two hashes; their order matters. */
  public static long mix(long first, long second) {
    long mixed = (first ^ (first >>> 29)) * 0xD6E8FEB86659FD93L + second + 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  public static long of(String relation, Row row) {
    long hash = relation.hashCode();
    for (int i = 0; i < row.arity(); i++) {
      hash = mix(hash, of(row.get(i)));
    }
    return mix(hash, row.arity());
  }

  public static long of(String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = mix(hash, text.charAt(i));
    }
    return hash;
  }

  public static long of(Value value) {
    return switch (value) {
      case Value.IntValue number -> number.value();
      case Value.BoolValue truth -> truth.value() ? 1 : 0;
      case Value.StringValue text -> of(text.value());
      case Value.BytesValue bytes -> of(bytes.toString());
      case NodeValue node -> mix(node.component().hashCode(), node.ordinal());
      case ClientValue client -> mix(client.high(), client.low());
      case Value.TupleValue tuple -> of(tuple.elements());
      case Value.SetValue set -> of(set.elements());
    };
  }

  private static long of(List<Value> values) {
    long hash = values.size();
    for (Value value : values) {
      hash = mix(hash, of(value));
    }
    return hash;
  }
}
