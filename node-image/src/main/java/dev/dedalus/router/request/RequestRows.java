package dev.dedalus.router.request;

import dev.dedalus.client.Catalogue;
import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.semantics.Relation;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;

/**
 * Builds the encoded row of a request from the client's fields. The session comes first. The
 * client's fields are copied unchanged, with {@code id} and {@code low} inserted at their declared
 * positions.
 */
public final class RequestRows {
  /** Markers in {@link #runs}, which are negative to distinguish them from field counts. */
  private static final int ID = -1;

  private static final int LOW = -2;

  private final RowCodec fields;
  private final RowCodec whole;
  private final List<Type> types;

  /** The layout after the session: each entry is {@link #ID}, {@link #LOW} or a field count. */
  private final int[] runs;

  /** Prepares the layout of a request relation, whose first column is the client. */
  RequestRows(Relation relation, Catalogue catalogue) {
    List<Relation.Column> columns = relation.columns();
    types = columns.stream().map(Relation.Column::type).toList();
    whole = new RowCodec(types, catalogue.instances());
    fields =
        new RowCodec(
            columns.stream()
                .skip(1)
                .filter(column -> !ProgramCatalogue.filledByRouter(column))
                .map(Relation.Column::type)
                .toList(),
            catalogue.instances());
    int[] found = new int[columns.size()];
    int count = 0;
    for (Relation.Column column : columns.subList(1, columns.size())) {
      if (ProgramCatalogue.filledByRouter(column)) {
        found[count++] = column.name().equals("id") ? ID : LOW;
      } else if (count > 0 && found[count - 1] > 0) {
        found[count - 1]++;
      } else {
        found[count++] = 1;
      }
    }
    runs = java.util.Arrays.copyOf(found, count);
  }

  /** Returns the encoding of the fields that clients send. */
  public RowCodec fields() {
    return fields;
  }

  /** Returns the encoding of the complete row that nodes receive. */
  RowCodec whole() {
    return whole;
  }

  /** Returns the column types of the complete row. */
  List<Type> types() {
    return types;
  }

  /**
   * Appends a row.
   *
   * @param given the client's validated fields
   * @return the offset of {@code low} in the output, or -1 if the request has none
   */
  int write(RowBytes out, ClientValue client, long id, long low, WireInput given) {
    out.writeLong(client.high());
    out.writeLong(client.low());
    int field = 0;
    int lowOffset = -1;
    for (int run : runs) {
      if (run < 0) {
        lowOffset = run == LOW ? out.size() : lowOffset;
        out.writeLongLe(run == ID ? id : low);
      } else {
        int from = given.position();
        fields.skip(given, field, field + run);
        out.writeBytes(given.array(), from, given.position() - from);
        field += run;
      }
    }
    return lowOffset;
  }

  /** Replaces the id and the {@code low} in a row that {@link #write} has built. */
  void renumber(RowBytes row, long id, long low) {
    WireInput in = new WireInput(row.array(), 2 * Long.BYTES, row.size());
    int field = 0;
    for (int run : runs) {
      if (run < 0) {
        Bytes.LITTLE_LONG.set(row.array(), in.position(), run == ID ? id : low);
        in.skip(Long.BYTES);
      } else {
        fields.skip(in, field, field + run);
        field += run;
      }
    }
  }

  /** Returns a copy of the client's fields in a row that {@link #write} has built. */
  WireInput fieldsOf(RowBytes row) {
    WireInput in = new WireInput(row.array(), 2 * Long.BYTES, row.size());
    RowBytes out = new RowBytes(0);
    int field = 0;
    for (int run : runs) {
      if (run < 0) {
        in.skip(Long.BYTES);
      } else {
        int from = in.position();
        fields.skip(in, field, field + run);
        out.writeBytes(in.array(), from, in.position() - from);
        field += run;
      }
    }
    return new WireInput(out.array(), 0, out.size());
  }
}
