package dev.dedalus.router.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.dedalus.client.Field;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.NodeCodec;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.memory.RouterMemory;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.ClientValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Converts encoded replies to the JSON of {@link JsonValues}, without an object for each value. All
 * replies share one generator, which costs more to create than a small reply to write. Used by one
 * thread.
 */
final class ReplyJson {
  /** The text exists twice while it is built. A reply of only control characters still fits. */
  static final long BYTES_MAX = RouterMemory.CONVERSION_BYTES / 2;

  private static final JsonFactory FACTORY = new JsonFactory();

  private final ByteArrayBuilder text = new ByteArrayBuilder();
  private JsonGenerator out = open(text);

  private static JsonGenerator open(ByteArrayBuilder text) {
    try {
      return FACTORY.createGenerator(text).setRootValueSeparator(null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the document in UTF-8, or empty if it exceeds {@link #BYTES_MAX}. */
  Optional<byte[]> of(Answer.Replied replied, IntegerFormat integers) {
    try {
      new Document(replied, integers).reply(replied.reply());
      out.flush();
      return text.size() > BYTES_MAX ? Optional.empty() : Optional.of(text.toByteArray());
    } catch (TooLargeException stopped) {
      return Optional.empty();
    } catch (IOException | MalformedFrameException e) {
      throw new IllegalStateException("a reply was used before it was validated", e);
    } finally {
      text.reset();
      if (!out.getOutputContext().inRoot()) {
        out = open(text);
      }
    }
  }

  /** The conversion of one reply. */
  private final class Document {
    private final WireInput in;
    private final NodeCodec nodes;
    private final IntegerFormat integers;

    Document(Answer.Replied replied, IntegerFormat integers) {
      WireInput row = replied.row();
      this.integers = integers;
      this.in = new WireInput(row.array(), row.position(), row.position() + row.left());
      this.nodes = replied.reply().codec().nodes();
    }

    void reply(ReplyType reply) throws IOException, MalformedFrameException {
      List<Field> columns = reply.form().columns();
      out.writeStartObject();
      out.writeStringField("reply", reply.name());
      out.writeObjectFieldStart("fields");
      for (int i = 0; i < columns.size(); i++) {
        out.writeFieldName(columns.get(i).name());
        value(reply.types().get(i));
      }
      out.writeEndObject();
      out.writeEndObject();
    }

    private void value(DeclaredType type) throws IOException, MalformedFrameException {
      if (text.size() > BYTES_MAX) {
        throw new TooLargeException();
      }
      switch (type.kind()) {
        case BASIC -> basic((Type.Basic) type.stored());
        case OPTIONAL -> optional(type.part(0));
        case RECORD -> {
          out.writeStartObject();
          for (int i = 0; i < type.parts().size(); i++) {
            out.writeFieldName(type.names().get(i));
            value(type.part(i));
          }
          out.writeEndObject();
        }
        case TUPLE, SET, LIST -> {
          int count = type.isCollection() ? in.readIntLe() : type.parts().size();
          out.writeStartArray();
          for (int i = 0; i < count; i++) {
            in.skip(type.kind() == DeclaredType.Kind.LIST ? Long.BYTES : 0);
            value(type.part(i));
          }
          out.writeEndArray();
        }
      }
    }

    /** A function can return a larger set for an optional column. Its least element then counts. */
    private void optional(DeclaredType element) throws IOException, MalformedFrameException {
      int count = in.readIntLe();
      if (count == 0) {
        out.writeNull();
      } else {
        value(element);
      }
      for (int left = count - 1; left > 0; left--) {
        new RowCodec(List.of(element.stored()), nodes).skip(in, 0, 1);
      }
    }

    private void basic(Type.Basic type) throws IOException, MalformedFrameException {
      switch (type) {
        case INT -> {
          if (integers == IntegerFormat.STRINGS) {
            out.writeString(Long.toString(in.readLongLe()));
          } else {
            out.writeNumber(in.readLongLe());
          }
        }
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
        case NODE ->
            out.writeString(nodes.node(in.readUnsignedShortLe(), in.readIntLe()).toString());
        case CLIENT -> out.writeString(new ClientValue(in.readLong(), in.readLong()).toString());
      }
    }
  }

  private static final class TooLargeException extends IOException {}
}
