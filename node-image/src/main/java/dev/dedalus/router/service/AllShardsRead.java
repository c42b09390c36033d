package dev.dedalus.router.service;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.ReplyMerger;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.Session;
import dev.dedalus.router.request.Submission;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One read {@code from all shards}. The first error of a shard ends it. */
final class AllShardsRead implements Requester {
  static final int ROWS_MAX = 100_000;

  /** The objects of a merged row. */
  private static final int ROW_BYTES = 192;

  private final RequestPath path;
  private final Session session;
  private final RequestType entry;
  private final Submission request;
  private final byte[] fields;
  private final Map<String, Declaration.Reply> declarations;
  private final Map<String, ReplyType> types = new HashMap<>();
  private @Nullable ReplyMerger merger;
  private boolean isForwarded;
  private int missing;
  private int chargedBytes;

  AllShardsRead(
      RequestPath path,
      Session session,
      RequestType entry,
      Submission request,
      Map<String, Declaration.Reply> declarations) {
    this.path = path;
    this.session = session;
    this.entry = entry;
    this.request = request;
    this.fields = request.fields().copyRest();
    this.declarations = declarations;
  }

  /** A router of the next plan asks all its shards, so it gets the read only once. */
  void start() {
    isForwarded = path.isForwarding();
    int shards = isForwarded ? 1 : path.counters().shards.size();
    missing = shards;
    merger = new ReplyMerger(declarations);
    path.memory().acquire(0, chargedBytes);
    for (int shard = 0; shard < shards && merger != null; shard++) {
      path.submitNext(session, entry, shard, input(), request.timeoutMillis(), this);
    }
  }

  private WireInput input() {
    return new WireInput(fields, 0, fields.length);
  }

  @Override
  public @Nullable Origin origin() {
    return request.requester().origin();
  }

  @Override
  public void ended(long id, Answer answer) {
    ReplyMerger merging = merger;
    if (merging == null) {
      return;
    }
    if (!(answer instanceof Answer.Replied replied)) {
      end(answer);
    } else if (path.isForwarding() && !isForwarded) {
      release();
      Submission again =
          new Submission(
              request.id(), request.low(), input(), request.timeoutMillis(), request.requester());
      new AllShardsRead(path, session, entry, again, declarations).start();
    } else {
      merge(merging, replied).ifPresent(this::end);
    }
  }

  private Optional<Answer> merge(ReplyMerger merging, Answer.Replied replied) {
    ReplyType type = replied.reply();
    Row row = type.codec().row(replied.row());
    types.put(type.name(), type);
    if (row.values().getLast() instanceof Value.SetValue(List<Value> rows)
        && rows.size() > ROWS_MAX) {
      return Optional.of(tooLarge(type));
    }
    merging.add(new Fact(type.name(), row));
    if (merging.rows() > ROWS_MAX || merging.bytes() > FrameLayout.BODY_BYTES_MAX) {
      return Optional.of(tooLarge(type));
    }
    if (--missing == 0) {
      return Optional.of(result(merging));
    }
    path.memory().release(0, chargedBytes);
    chargedBytes = (int) merging.bytes() + ROW_BYTES * merging.rows();
    boolean fits = path.memory().fits(0, chargedBytes);
    path.memory().acquire(0, chargedBytes);
    return fits ? Optional.empty() : Optional.of(Answer.Refused.NO_MEMORY);
  }

  private Answer result(ReplyMerger merging) {
    try {
      Fact reply = merging.result(request.id());
      ReplyType type = Objects.requireNonNull(types.get(reply.relation()));
      WireInput row = type.codec().bytes(reply.row());
      return row.left() > RouterRelations.CONTENT_BYTES_MAX
          ? tooLarge(type)
          : new Answer.Replied(type, row);
    } catch (ReplyMerger.MergeException failed) {
      return new Answer.Refused(RefusalReason.FAILED, String.valueOf(failed.getMessage()));
    }
  }

  private static Answer tooLarge(ReplyType type) {
    return new Answer.Refused(
        RefusalReason.REPLY_TOO_LARGE,
        "the merged reply %s exceeds 4 MiB or %d rows; give it a limit, or ask for less data"
            .formatted(type.name(), ROWS_MAX));
  }

  private void release() {
    merger = null;
    path.memory().release(0, chargedBytes);
  }

  private void end(Answer answer) {
    release();
    request.requester().ended(request.id(), answer);
  }
}
