package dev.dedalus.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.RowCodec;
import dev.dedalus.frame.WireInput;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The JSON encoding of the catalogue that a router sends when a session opens.
 *
 * <pre>{@code
 * {"requests": [{"name", "fields": [{"name", "type"}], "replies": []}],
 *  "replies": [{"name", "fields"}],
 *  "components": [{"name", "instances"}]}
 * }</pre>
 *
 * A field can also have its {@code "declared"} type, and its {@code "default"} as the wire encoding
 * in base64.
 */
public final class CatalogueJson {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private CatalogueJson() {}

  /** Writes a catalogue. */
  public static String write(Catalogue catalogue) {
    return write(new Opened(Value.ClientValue.NOBODY, 0, catalogue));
  }

  /** Writes a catalogue together with what the router says about the session and itself. */
  static String write(Opened opened) {
    Catalogue catalogue = opened.catalogue();
    Map<String, FieldDetails> details = opened.details();
    ObjectNode root = MAPPER.createObjectNode();
    ArrayNode requests = root.putArray("requests");
    for (RequestForm form : catalogue.requests()) {
      ObjectNode request = requests.addObject().put("name", form.name());
      writeFields(
          request, form.fields(), details.getOrDefault(form.name(), FieldDetails.NONE), catalogue);
      ArrayNode replies = request.putArray("replies");
      form.replies().forEach(replies::add);
      if (details.getOrDefault(form.name(), FieldDetails.NONE).canWait()) {
        request.put("waits", true);
      }
      if (opened.forbidden().contains(form.name())) {
        request.put("forbidden", true);
      }
    }
    ArrayNode replies = root.putArray("replies");
    for (ReplyForm form : catalogue.replies()) {
      writeFields(
          replies.addObject().put("name", form.name()),
          form.columns(),
          details.getOrDefault(form.name(), FieldDetails.NONE),
          catalogue);
    }
    ArrayNode components = root.putArray("components");
    catalogue
        .instances()
        .forEach((name, count) -> components.addObject().put("name", name).put("instances", count));
    if (opened.offersRetire()) {
      root.put("retire", true);
    }
    if (opened.offersRelease()) {
      root.put("release", true);
    }
    opened.deployment().ifPresent(identity -> root.put("deployment", identity));
    return root.toString();
  }

  /**
   * Parses a catalogue.
   *
   * @throws IllegalArgumentException if the text is not a catalogue
   */
  public static Catalogue read(String json) {
    JsonNode root = tree(json);
    List<RequestForm> requests = new ArrayList<>();
    for (JsonNode request : root.path("requests")) {
      List<String> replies = new ArrayList<>();
      request.path("replies").forEach(reply -> replies.add(reply.asText()));
      requests.add(new RequestForm(request.path("name").asText(), readFields(request), replies));
    }
    List<ReplyForm> replies = new ArrayList<>();
    for (JsonNode reply : root.path("replies")) {
      replies.add(new ReplyForm(reply.path("name").asText(), readFields(reply)));
    }
    Map<String, Integer> instances = new LinkedHashMap<>();
    for (JsonNode component : root.path("components")) {
      instances.put(component.path("name").asText(), component.path("instances").asInt());
    }
    return new Catalogue(requests, replies, instances);
  }

  /** Returns the names of the requests that are marked as forbidden. */
  static List<String> forbidden(String json) {
    return tree(json)
        .path("requests")
        .valueStream()
        .filter(request -> request.path("forbidden").asBoolean())
        .map(request -> request.path("name").asText())
        .toList();
  }

  static Optional<String> deployment(String json) {
    return Optional.ofNullable(tree(json).path("deployment").textValue());
  }

  static boolean offers(String json, String frame) {
    return tree(json).path(frame).asBoolean();
  }

  private static JsonNode tree(String json) {
    try {
      return MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "the catalogue is not valid JSON: " + e.getOriginalMessage());
    }
  }

  private static void writeFields(
      ObjectNode owner, List<Field> fields, FieldDetails details, Catalogue catalogue) {
    details.shardKey().ifPresent(key -> owner.put("shardKey", key));
    if (details.isDeduplicated()) {
      owner.put("deduplicated", true);
    }
    if (details.status() != FieldDetails.OK) {
      owner.put("status", details.status());
    }
    ArrayNode list = owner.putArray("fields");
    for (Field field : fields) {
      ObjectNode json =
          list.addObject().put("name", field.name()).put("type", field.type().toString());
      if (details.types().containsKey(field.name())) {
        json.put("declared", details.type(field).toString());
      }
      Value fallback = details.defaults().get(field.name());
      if (fallback != null) {
        WireInput bytes = codec(field.type(), catalogue).bytes(Row.of(fallback));
        json.put(
            "default",
            Arrays.copyOfRange(bytes.array(), bytes.position(), bytes.position() + bytes.left()));
      }
    }
  }

  private static RowCodec codec(Type type, Catalogue catalogue) {
    return new RowCodec(List.of(type), catalogue.instances());
  }

  static Map<String, FieldDetails> details(String json) throws MalformedFrameException {
    Catalogue catalogue = read(json);
    Map<String, FieldDetails> details = new HashMap<>();
    for (JsonNode message : tree(json).findParents("fields")) {
      Map<String, DeclaredType> types = new HashMap<>();
      Map<String, Value> defaults = new HashMap<>();
      for (JsonNode field : message.path("fields")) {
        String name = field.path("name").asText();
        if (field.has("declared")) {
          types.put(name, TypeText.parseDeclared(field.path("declared").asText()));
        }
        if (field.has("default")) {
          byte[] bytes = Base64.getDecoder().decode(field.path("default").asText());
          defaults.put(
              name,
              codec(TypeText.parse(field.path("type").asText()), catalogue)
                  .read(new WireInput(bytes, 0, bytes.length))
                  .get(0));
        }
      }
      details.put(
          message.path("name").asText(),
          new FieldDetails(
              types,
              defaults,
              message.path("waits").asBoolean(),
              Optional.ofNullable(message.path("shardKey").textValue()),
              message.path("deduplicated").asBoolean(),
              message.path("status").asInt(FieldDetails.OK)));
    }
    details.values().removeIf(FieldDetails.NONE::equals);
    return details;
  }

  private static List<Field> readFields(JsonNode owner) {
    List<Field> fields = new ArrayList<>();
    for (JsonNode field : owner.path("fields")) {
      fields.add(
          new Field(field.path("name").asText(), TypeText.parse(field.path("type").asText())));
    }
    return fields;
  }
}
