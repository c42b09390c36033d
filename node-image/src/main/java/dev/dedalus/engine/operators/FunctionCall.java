package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.CanonicalEncoder;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.RowLayout;
import dev.dedalus.evaluate.WorkMeter;
import dev.dedalus.function.ByteSize;
import dev.dedalus.function.BytesFunction;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One call site of a function in a rule. The caller writes {@link #arguments}, calls {@link #apply}
 * and reads {@link #results}. Arguments are boxed only if the function is neither a {@link
 * BytesFunction} nor a {@link LeafFunction}.
 */
public final class FunctionCall implements BytesFunction.Result {
  /** The work of a call with boxed or encoded arguments, for each unit of the function's cost. */
  private static final int CALL_WORK = 24;

  /** Such a call also takes this much longer for each byte than a {@link LeafFunction}. */
  private static final int BYTES_WORK = 3;

  /** The leaves of the arguments. */
  public final long[] arguments;

  /** The leaves of the results. */
  public final long[] results;

  /** The types of the results. */
  public final List<Type> resultTypes;

  private final ProgramFunction function;
  private final @Nullable LeafFunction direct;
  private final BytesFunction.@Nullable Site site;

  private final RowLayout types;
  private final LeafCodec codec;
  private final CanonicalEncoder[] writers;
  private final RowBytes bytes = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);
  private final int[] ends;
  private final long callWork;

  /** The leaves of the arguments whose length determines the time of a call. */
  private final int[] scanned;

  public FunctionCall(ProgramFunction function, List<Type> types, LeafCodec codec) {
    this.function = function;
    this.site = function instanceof BytesFunction onBytes ? onBytes.site() : null;
    this.direct = LeafFunction.of(function, types, codec).orElse(null);
    this.resultTypes = LeafCodec.results(function, types);
    this.types = RowLayout.of(types);
    this.codec = codec;
    this.arguments = new long[this.types.width()];
    this.results = new long[RowLayout.of(resultTypes).width()];
    this.writers =
        types.stream()
            .map(type -> CanonicalEncoder.of(type, codec))
            .toArray(CanonicalEncoder[]::new);
    this.ends = new int[types.size()];
    this.callWork = (long) Math.clamp(CALL_WORK * function.cost(), CALL_WORK, Integer.MAX_VALUE);
    this.scanned =
        direct != null && (function instanceof ByteSize || !direct.scansArguments())
            ? new int[0]
            : this.types.handles();
  }

  /** Like {@link #apply()}, but first counts the work of the call. */
  public boolean apply(WorkMeter work) {
    long length = 0;
    for (int leaf : scanned) {
      length += codec.blobs().length((int) arguments[leaf]);
    }
    long visits = length / WorkMeter.BYTES_PER_VISIT;
    work.visit(visits, direct == null ? callWork + BYTES_WORK * visits : 1);
    return apply();
  }

  /** Calls the function, and returns whether it has a value for the arguments. */
  public boolean apply() {
    if (direct != null) {
      return direct.apply(arguments, results);
    }
    if (site == null) {
      return applyToValues();
    }
    for (int i = 0; i < writers.length; i++) {
      writers[i].write(bytes, arguments, types.offsets().get(i));
      ends[i] = bytes.size();
    }
    try {
      return site.call(bytes.array(), ends, this);
    } finally {
      bytes.clear();
    }
  }

  @Override
  public void number(long number) {
    results[0] = number;
  }

  @Override
  public void bytes(byte[] result) {
    results[0] = codec.blobs().intern(result);
  }

  private boolean applyToValues() {
    Optional<List<Value>> found =
        function.apply(codec.row(types, 0, ends.length, arguments, 0).values());
    int at = 0;
    for (Value value : found.orElse(List.of())) {
      at = codec.write(value, results, at);
    }
    return found.isPresent();
  }
}
