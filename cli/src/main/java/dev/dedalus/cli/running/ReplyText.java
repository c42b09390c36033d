package dev.dedalus.cli.running;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.encoding.Json;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.semantics.ReplyRows;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Replies as people and programs read them. */
public final class ReplyText {
  private ReplyText() {}

  /**
   * Returns the type of a reply's rows. A router of release 4 does not send the names of their
   * columns.
   */
  public static FieldDetails detailsInPlan(Reply reply, Optional<Path> plan) {
    List<String> names = rowColumns(reply, plan);
    if (names.isEmpty()) {
      return FieldDetails.NONE;
    }
    DeclaredType row = DeclaredType.of(reply.form().columns().getLast().type()).part(0);
    DeclaredType rows =
        DeclaredType.collection(
            DeclaredType.Kind.SET,
            DeclaredType.record(names, names.size() == 1 ? List.of(row) : row.parts()));
    return new FieldDetails(Map.of(Declaration.Reply.ROWS, rows));
  }

  private static List<String> rowColumns(Reply reply, Optional<Path> plan) {
    if (plan.isEmpty()
        || reply.form().columns().stream()
            .noneMatch(one -> one.name().equals(Declaration.Reply.ROWS))) {
      return List.of();
    }
    try (InputStream bytes = new BufferedInputStream(Files.newInputStream(plan.get()))) {
      JsonNode json = Json.MAPPER.readTree(PlanFile.text(bytes, plan.get().toString()));
      return Parser.parse("plan", json.path("program").asText())
          .program()
          .map(program -> ReplyRows.names(program, reply.relation()))
          .filter(names -> fit(names, reply.form().columns().getLast().type()))
          .orElse(List.of());
    } catch (IOException stopped) {
      return List.of();
    }
  }

  /** After a live migration, the plan can be newer than the reply. */
  private static boolean fit(List<String> names, Type rows) {
    return rows instanceof Type.SetOf(Type row)
        && (names.size() == 1
            || (row instanceof Type.Tuple(List<Type> types) && types.size() == names.size()));
  }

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
