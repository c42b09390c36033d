package dev.dedalus.engine.operators;

import dev.dedalus.engine.plan.ContainedStores;
import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.Table;
import dev.dedalus.evaluate.LimitErrors;
import dev.dedalus.evaluate.RequestBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits the bytes of one request: its rows and values in the heap, and the values that it writes.
 * Rows share a value in the heap, but each has its own copy in the WAL and in a snapshot.
 */
final class RequestMemory {
  /** A request that adds fewer bytes of values never waits, so that a full node can be emptied. */
  private static final long SMALL_BYTES = 1 << 10;

  /** Measuring the heap visits every relation, so it is repeated only after this many bytes. */
  private static final long MEASURING_BYTES = 256 << 10;

  /** A retry with more work must not fill the disk, but allows for differences between replicas. */
  private static final long PERCENT_MAX = 200;

  /** More than a stored message adds to the quota's usage, without its values. */
  private static final long ROW_BYTES = 1 << 10;

  private final List<MemoryOwner> relations = new ArrayList<>();

  /** The rows for tables, and from {@link #firstSend} on the messages. */
  private final Table[] written;

  private final int firstSend;
  private final int[][] writtenHandles;
  private final int[] writingRules;

  /** Null if there are no messages. */
  private final @Nullable Table commits;

  /** Null if no messages are guarded. */
  private final @Nullable Table background;

  private final NodeMemory node;
  private final BlobPool blobs;
  private final StepBudget budget;
  private final LimitErrors errors;
  private long percent;
  private long blobBytesBefore;
  private long unmeasuredBytes = MEASURING_BYTES;

  RequestMemory(
      ContainedStores contained,
      NodeStores stores,
      BlobPool blobs,
      StepBudget budget,
      LimitErrors errors) {
    for (int store : contained.all()) {
      relations.add((TransientRelation) stores.headOf(store));
      stores.recursions().stream()
          .flatMap(each -> Stream.ofNullable(each.closure(store)))
          .forEach(relations::add);
    }
    int[] forTables = contained.written();
    int[] sends = contained.sends();
    int[] outputs = IntStream.concat(Arrays.stream(forTables), Arrays.stream(sends)).toArray();
    this.firstSend = forTables.length;
    this.written = Arrays.stream(outputs).mapToObj(stores::table).toArray(Table[]::new);
    this.writtenHandles =
        Arrays.stream(outputs)
            .mapToObj(store -> stores.columns(store).handles())
            .toArray(int[][]::new);
    this.writingRules = Arrays.stream(outputs).map(contained::ruleOf).toArray();
    this.commits = sends.length == 0 ? null : stores.table(contained.commits());
    OptionalInt guarded = contained.guardedBackground();
    this.background = guarded.isEmpty() ? null : stores.table(guarded.getAsInt());
    this.node = stores.memory();
    this.blobs = blobs;
    this.budget = budget;
    this.errors = errors;
  }

  /** Starts a request with a percentage of the budget. */
  void start(long ofBudget) {
    percent = ofBudget;
    blobBytesBefore = blobs.usedBytes();
  }

  /**
   * Checks that the request may continue and allocate some more bytes. Any request gets a step's
   * share of the heap. With a whole budget, it also gets the heap that is free.
   */
  void check(long moreBytes) {
    long rowBytes = 0;
    for (MemoryOwner relation : relations) {
      rowBytes += relation.usedBytes();
    }
    if (rowBytes + blobs.usedBytes() - blobBytesBefore + moreBytes <= budget.shareBytes()) {
      return;
    }
    if (percent < 100) {
      throw errors.requestBytes(budget.shareBytes());
    }
    // Some of these rows will be copied to the tables, and that cannot be abandoned.
    if (!budget.hasRoomForRequest(rowBytes / 2 + moreBytes)) {
      throw errors.memory(budget.work.rule());
    }
  }

  /**
   * Checks the rows that the finished request would write.
   *
   * @param mayWait whether to refuse its new values, such as a stored answer, if the node is full
   */
  void checkResult(boolean mayWait) {
    // A transaction derives its messages before it knows its outcome.
    int end = commits != null && commits.top > 0 ? written.length : firstSend;
    long writtenBytes = 0;
    for (int i = 0; i < end; i++) {
      writtenBytes += writtenBytes(i);
    }
    if (writtenBytes > SMALL_BYTES) {
      long bytesMax = RequestBudget.share(budget.requestBytes(), Math.min(percent, PERCENT_MAX));
      if (writtenBytes > bytesMax && writtenBytes > bytesMax + node.valueBytes()) {
        IntStream.range(0, end)
            .boxed()
            .max(Comparator.comparingLong(this::writtenBytes))
            .ifPresent(largest -> budget.work.enter(writingRules[largest]));
        throw errors.requestBytes(bytesMax + node.valueBytes());
      }
      if (mayWait && writtenBytes > MEASURING_BYTES && budget.isDiskOverfull()) {
        throw errors.busy("disk");
      }
      budget.countWritten(writtenBytes);
    }
    long newBytes = blobs.usedBytes() - blobBytesBefore;
    if (mayWait && newBytes > SMALL_BYTES) {
      requireRoom(newBytes);
    }
    if (mayWait && end > firstSend && background != null && background.top > 0) {
      requireRoomForMessages(writtenBytes);
    }
  }

  private void requireRoomForMessages(long writtenBytes) {
    long messages = rowsFrom(firstSend);
    if (messages > 0
        && !budget.sendGuard().tryAdmit(messages, ROW_BYTES * rowsFrom(0) + 2 * writtenBytes)) {
      throw errors.noRoomForMessages();
    }
  }

  private long rowsFrom(int first) {
    long rows = 0;
    for (int i = first; i < written.length; i++) {
      rows += written[i].top;
    }
    return rows;
  }

  private void requireRoom(long newBytes) {
    unmeasuredBytes += newBytes;
    if (unmeasuredBytes >= MEASURING_BYTES) {
      if (!budget.hasRoomForRequest(0)) {
        throw errors.busy("heap");
      }
      unmeasuredBytes = 0;
    }
  }

  private long writtenBytes(int i) {
    long bytes = 0;
    for (int row = 0; row < written[i].top; row++) {
      for (int leaf : writtenHandles[i]) {
        bytes += blobs.length((int) written[i].cell(row, leaf));
      }
    }
    return bytes;
  }
}
