package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Replies as people and programs read them. */
public final class ReplyText {
  private ReplyText() {}

  /** Returns a text such as {@code committed(id: 1, payload: "hello")}. */
  public static String text(Reply reply, FieldDetails details) {
    return reply.form().columns().stream()
        .map(field -> field.name() + ": " + text(reply.value(field.name()), details.type(field)))
        .collect(Collectors.joining(", ", reply.relation() + "(", ")"));
  }

  /** Returns a value as people read it. */
  public static String text(Value value, DeclaredType type) {
    if (type.isPlain()) {
      return text(value);
    }
    List<String> parts = new ArrayList<>();
    for (Value part : type.split(value)) {
      String name = type.names().isEmpty() ? "" : Value.of(type.names().get(parts.size())) + ": ";
      parts.add(name + text(part, type.part(parts.size())));
    }
    return switch (type.kind()) {
      case OPTIONAL -> parts.isEmpty() ? "null" : parts.getFirst();
      case RECORD -> "{" + String.join(", ", parts) + "}";
      default -> parts.toString();
    };
  }

  /** Bytes that are a printable text are shown as one. */
  private static String text(Value value) {
    if (value instanceof Value.BytesValue bytes) {
      try {
        String text =
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.array())).toString();
        if (text.chars().noneMatch(Character::isISOControl)) {
          return Value.of(text).toString();
        }
      } catch (CharacterCodingException e) {
        return bytes.toString();
      }
    }
    return value.toString();
  }

  /** As the router answers over HTTP. */
  public static String json(Reply reply, FieldDetails details) {
    return document(reply, details).toString();
  }

  /** The same as a tree. */
  public static ObjectNode document(Reply reply, FieldDetails details) {
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("reply", reply.relation());
    ObjectNode fields = document.putObject("fields");
    for (Field field : reply.form().columns()) {
      fields.set(field.name(), JsonValues.write(reply.value(field.name()), details.type(field)));
    }
    return document;
  }
}
