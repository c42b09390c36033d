package dev.dedalus.router.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.dedalus.client.Field;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.NodeCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.memory.RouterMemory;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Converts an encoded reply to the JSON of {@link JsonValues}, without an object for each value.
 */
final class ReplyJson {
  /** The text exists twice while it is built. A reply of only control characters still fits. */
  static final long BYTES_MAX = RouterMemory.CONVERSION_BYTES / 2;

  private static final JsonFactory FACTORY = new JsonFactory();

  private final ByteArrayBuilder text;
  private final JsonGenerator out;
  private final WireInput in;
  private final NodeCodec nodes;

  private ReplyJson(ByteArrayBuilder text, JsonGenerator out, Answer.Replied replied) {
    WireInput row = replied.row();
    this.text = text;
    this.out = out;
    this.in = new WireInput(row.array(), row.position(), row.position() + row.left());
    this.nodes = replied.reply().codec().nodes();
  }

  /** Returns the document in UTF-8, or empty if it exceeds {@link #BYTES_MAX}. */
  static Optional<byte[]> of(Answer.Replied replied) {
    ByteArrayBuilder text = new ByteArrayBuilder();
    try (JsonGenerator out = FACTORY.createGenerator(text)) {
      new ReplyJson(text, out, replied).reply(replied.reply());
    } catch (IOException | MalformedFrameException e) {
      throw new IllegalStateException("a reply was used before it was validated", e);
    }
    return text.size() > BYTES_MAX ? Optional.empty() : Optional.of(text.toByteArray());
  }

  private void reply(ReplyType reply) throws IOException, MalformedFrameException {
    List<Field> columns = reply.form().columns();
    out.writeStartObject();
    out.writeStringField("reply", reply.name());
    out.writeObjectFieldStart("fields");
    if (reply.rowColumns().isEmpty()) {
      members(columns);
    } else {
      members(columns.subList(0, columns.size() - 1));
      out.writeArrayFieldStart(columns.getLast().name());
      for (int left = in.readIntLe(); left > 0 && text.size() <= BYTES_MAX; left--) {
        out.writeStartObject();
        members(reply.rowColumns());
        out.writeEndObject();
      }
      out.writeEndArray();
    }
    out.writeEndObject();
    out.writeEndObject();
  }

  private void members(List<Field> fields) throws IOException, MalformedFrameException {
    for (Field field : fields) {
      out.writeFieldName(field.name());
      value(field.type());
    }
  }

  private void value(Type type) throws IOException, MalformedFrameException {
    switch (type) {
      case Type.Basic basic -> basic(basic);
      case Type.Tuple tuple -> {
        out.writeStartArray();
        for (Type element : tuple.elements()) {
          value(element);
        }
        out.writeEndArray();
      }
      case Type.SetOf set -> {
        out.writeStartArray();
        for (int left = in.readIntLe(); left > 0; left--) {
          value(set.element());
        }
        out.writeEndArray();
      }
    }
  }

  private void basic(Type.Basic type) throws IOException, MalformedFrameException {
    switch (type) {
      case INT -> out.writeNumber(in.readLongLe());
      case BOOL -> out.writeBoolean(in.readUnsignedByte() != 0);
      case STRING -> {
        int length = in.readIntLe();
        out.writeUTF8String(in.array(), in.position(), length);
        in.skip(length);
      }
      case BYTES -> {
        int length = in.readIntLe();
        out.writeBinary(in.array(), in.position(), length);
        in.skip(length);
      }
      case NODE -> out.writeString(nodes.node(in.readUnsignedShortLe(), in.readIntLe()).toString());
      case CLIENT -> out.writeString(new ClientValue(in.readLong(), in.readLong()).toString());
    }
  }
}
