package dev.dedalus.courier;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the replies of all shards to one read, as they arrive. The first column of a reply is its
 * id.
 */
public final class ReplyMerger {
  private final Map<String, Declaration.Reply> declarations;

  /** The rows by their columns other than the sums. */
  private final NavigableMap<Row, List<BigInteger>> groups = new TreeMap<>();

  private @Nullable Fact header;
  private boolean isAmbiguous;
  private long bytes;

  /** The replies have no merged form. */
  public static final class MergeException extends Exception {
    private static final long serialVersionUID = 1L;

    MergeException(String message) {
      super(message);
    }
  }

  /** Starts a merge, given the {@link #declarations} of the program. */
  public ReplyMerger(Map<String, Declaration.Reply> declarations) {
    this.declarations = declarations;
  }

  /** Returns the replies of a program, by name. */
  public static Map<String, Declaration.Reply> declarations(CheckedProgram program) {
    return program.source().declarations(Declaration.Reply.class).stream()
        .collect(Collectors.toMap(Declaration.Reply::name, reply -> reply));
  }

  /** Whether a request is {@code from all shards}. */
  public static boolean isNeededBy(CheckedProgram program, String request) {
    return program.sharding().isDeclared() && program.sharding().requestKey(request).isEmpty();
  }

  /**
   * Adds the reply of a shard. One without fields follows {@code otherwise}, and yields to any
   * other.
   */
  public void add(Fact reply) {
    Declaration.Reply declared = Objects.requireNonNull(declarations.get(reply.relation()));
    Row fields = reply.row().slice(1, declared.writtenColumns().size());
    Fact own = new Fact(reply.relation(), declared.rows().isEmpty() ? Row.EMPTY : fields);
    if (declared.columns().size() == 1) {
      header = header == null ? own : header;
      return;
    }
    isAmbiguous |=
        header != null && header.relation().equals(own.relation()) && !header.equals(own);
    header = own;
    if (declared.rows().isEmpty()) {
      add(declared, fields.values());
      return;
    }
    for (Value row : ((Value.SetValue) reply.row().values().getLast()).elements()) {
      add(
          declared,
          declared.rows().size() == 1 ? List.of(row) : ((Value.TupleValue) row).elements());
    }
  }

  private void add(Declaration.Reply declared, List<Value> row) {
    List<Integer> sums = sums(declared);
    List<Value> group = new ArrayList<>(row);
    sums.forEach(column -> group.set(column, Value.of(0)));
    List<BigInteger> totals =
        groups.computeIfAbsent(
            Row.of(group),
            added -> {
              bytes += CanonicalBytes.ofKey(added.values()).length;
              return new ArrayList<>(Collections.nCopies(sums.size(), BigInteger.ZERO));
            });
    for (int i = 0; i < sums.size(); i++) {
      totals.set(i, totals.get(i).add(BigInteger.valueOf(new Columns(row).number(sums.get(i)))));
    }
    if (groups.size() > declared.merging().limit().orElse(Integer.MAX_VALUE)) {
      bytes -= CanonicalBytes.ofKey(groups.pollLastEntry().getKey().values()).length;
    }
  }

  private static List<Integer> sums(Declaration.Reply reply) {
    List<Declaration.Column> columns =
        reply.rows().isEmpty() ? reply.columns().subList(1, reply.columns().size()) : reply.rows();
    return IntStream.range(0, columns.size())
        .filter(i -> reply.merging().sums().contains(columns.get(i).name()))
        .boxed()
        .toList();
  }

  /** Returns the size of the merged rows in the canonical encoding. */
  public long bytes() {
    return bytes;
  }

  public int rows() {
    return groups.size();
  }

  /** Returns the merged reply with an id, after at least one was added. */
  public Fact result(long id) throws MergeException {
    Fact first = Objects.requireNonNull(header);
    Declaration.Reply declared = Objects.requireNonNull(declarations.get(first.relation()));
    if (isAmbiguous || (declared.rows().isEmpty() && groups.size() > 1)) {
      throw new MergeException("the shards give different replies");
    }
    List<Value> columns = new ArrayList<>(List.of(Value.of(id)));
    columns.addAll(first.row().values());
    List<Integer> sums = sums(declared);
    List<Value> rows = new ArrayList<>();
    for (Map.Entry<Row, List<BigInteger>> group : groups.entrySet()) {
      List<Value> row = new ArrayList<>(group.getKey().values());
      for (int i = 0; i < sums.size(); i++) {
        if (group.getValue().get(i).bitLength() >= Long.SIZE) {
          throw new MergeException("the sum over all shards overflows");
        }
        row.set(sums.get(i), Value.of(group.getValue().get(i).longValue()));
      }
      if (declared.rows().isEmpty()) {
        columns.addAll(row);
      } else {
        rows.add(row.size() == 1 ? row.getFirst() : new Value.TupleValue(row));
      }
    }
    if (!declared.rows().isEmpty()) {
      columns.add(new Value.SetValue(rows));
    }
    return new Fact(first.relation(), Row.of(columns));
  }
}
