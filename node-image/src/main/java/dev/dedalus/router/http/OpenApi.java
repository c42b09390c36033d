package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.client.Wait;
import dev.dedalus.encoding.Json;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * Generates the OpenAPI 3.1 description of a protocol from its request declarations.
 *
 * <p>Every inline object schema has a title. Without one, OpenAPI Generator merges equal schemas
 * into one class, which it names after the first request or reply that has them.
 */
final class OpenApi {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final List<ReplyType> replyTypes;
  private final List<RequestType> requests;
  private final String title;
  private final RouterLimits limits;

  private OpenApi(
      String title, List<RequestType> requests, List<ReplyType> replyTypes, RouterLimits limits) {
    this.title = title;
    this.replyTypes = replyTypes;
    this.requests = requests;
    this.limits = limits;
  }

  /**
   * The description as JSON.
   *
   * @param open for a router without access rules
   * @param secured for a router that requires a token or a client certificate
   */
  record Documents(String open, String secured) {}

  static Documents describe(
      String title, List<RequestType> requests, List<ReplyType> replyTypes, RouterLimits limits) {
    ObjectNode root = new OpenApi(title, requests, replyTypes, limits).document();
    String open = root.toString();
    addSecurity(root);
    return new Documents(open, root.toString());
  }

  private static void addSecurity(ObjectNode root) {
    ObjectNode schemes = root.withObjectProperty("components").putObject("securitySchemes");
    schemes
        .putObject("token")
        .put("type", "http")
        .put("scheme", "bearer")
        .put("bearerFormat", "JWT");
    schemes.putObject("certificate").put("type", "mutualTLS");
    ArrayNode alternatives = root.putArray("security");
    alternatives.addObject().putArray("token");
    alternatives.addObject().putArray("certificate");
    for (JsonNode path : root.path("paths")) {
      ObjectNode responses = path.withObject("/post/responses");
      problem(responses, "401", "The credentials are missing, invalid or expired");
      problem(responses, "403", "No rule allows the caller to send this request");
    }
  }

  private ObjectNode document() {
    ObjectNode root = NODES.objectNode().put("openapi", "3.1.0");
    root.putObject("info").put("title", title).put("version", "1");
    ObjectNode paths = root.putObject("paths");
    for (RequestType request : requests) {
      paths.putObject("/v1/requests/" + request.form().name()).set("post", operation(request));
    }
    ObjectNode schemas = root.putObject("components").putObject("schemas");
    for (ReplyType reply : replyTypes) {
      schemas.set("reply." + reply.name(), replySchema(reply));
    }
    schemas.set("problem", problemSchema());
    addBatches(paths, schemas);
    return root;
  }

  /** Generated clients put these operations into a class of their own, because of their tag. */
  private void addBatches(ObjectNode paths, ObjectNode schemas) {
    JsonNode batches;
    try (InputStream in = OpenApi.class.getResourceAsStream("batches.json")) {
      batches = Json.MAPPER.readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    paths.setAll(batches.withObjectProperty("paths"));
    schemas.setAll(batches.withObjectProperty("schemas"));
    JsonNode timeout = parameters().get(0);
    paths.path(BatchApi.BATCH).path("post").withArrayProperty("parameters").add(timeout);
  }

  private ObjectNode operation(RequestType request) {
    RequestForm form = request.form();
    ObjectNode operation = NODES.objectNode().put("operationId", form.name());
    operation.set("parameters", parameters());
    if (request.details().canWait()) {
      addWaitParameter(operation);
    }
    ObjectNode body =
        operation
            .putObject("requestBody")
            .put("required", form.fields().size() > request.details().defaults().size());
    ObjectNode content = body.putObject("content");
    content.putObject("application/json").set("schema", bodySchema(request));
    if (HttpFields.isPlain(form)) {
      content.putObject("text/plain").putObject("schema").put("type", "string");
    }
    addResponses(operation.putObject("responses"), form);
    return operation;
  }

  private void addResponses(ObjectNode responses, RequestForm form) {
    if (form.answered()) {
      for (String name : form.replies()) {
        int status =
            replyTypes.stream()
                .filter(reply -> reply.name().equals(name))
                .findFirst()
                .orElseThrow()
                .status();
        responses
            .withObjectProperty(String.valueOf(status))
            .put("description", "The protocol's first reply to the request")
            .withObjectProperty("content")
            .withObjectProperty("application/json")
            .withObjectProperty("schema")
            .withArrayProperty("oneOf")
            .addObject()
            .put("$ref", schema("reply." + name));
      }
      problem(responses, "400", "The request is invalid and had no effect");
      problem(responses, "409", "The request conflicts with the stored data");
      problem(responses, "422", "The Idempotency-Key belongs to a different request");
      problem(
          responses,
          "500",
          "The request failed, or its reply is too large; it may have taken effect");
    } else {
      responses.putObject("202").put("description", "The request was sent; it declares no reply");
    }
    problem(responses, "default", "An error, as a problem document (RFC 9457)");
  }

  private static void addWaitParameter(ObjectNode operation) {
    operation
        .withArrayProperty("parameters")
        .addObject()
        .put("name", "wait")
        .put("in", "query")
        .put(
            "description",
            "How long the service may withhold a reply that means \"not yet\", such as 30s")
        .putObject("schema")
        .put("type", "string")
        .put("pattern", RequestTimeout.pattern(Wait.MILLIS_MAX));
  }

  private static ObjectNode bodySchema(RequestType request) {
    List<Field> fields = request.form().fields();
    FieldDetails details = request.details();
    ObjectNode schema =
        objectSchema(
            fields.stream().map(Field::name).toList(),
            fields.stream().map(details::type).toList(),
            request.form().name() + "_request");
    ObjectNode properties = schema.withObjectProperty("properties");
    schema
        .withArrayProperty("required")
        .removeIf(name -> details.defaults().containsKey(name.asText()));
    for (Field field : fields) {
      // Generated clients get the defaults of objects and arrays wrong, and simply omit a field
      // without one.
      Optional.ofNullable(details.defaults().get(field.name()))
          .map(value -> JsonValues.write(value, details.type(field)))
          .filter(json -> json.isValueNode() && !json.isNull())
          .ifPresent(json -> properties.withObjectProperty(field.name()).set("default", json));
    }
    request
        .request()
        .ranges()
        .forEach((field, range) ->
            properties
                .withObjectProperty(field)
                .put("minimum", range.low())
                .put("maximum", range.high()));
    return schema;
  }

  private static void problem(ObjectNode responses, String status, String description) {
    responses
        .withObjectProperty(status)
        .put("description", description)
        .withObjectProperty("content")
        .putObject("application/problem+json")
        .putObject("schema")
        .put("$ref", schema("problem"));
  }

  private ArrayNode parameters() {
    ArrayNode parameters = NODES.arrayNode();
    ObjectNode timeout = parameters.addObject().put("name", "timeout").put("in", "query");
    timeout.put(
        "description",
        "How long to wait for the reply, such as 500ms, 2s or 1m. The default is "
            + limits.timeoutMillisDefault()
            + "ms, and the maximum is "
            + limits.timeoutMillisMax()
            + "ms.");
    timeout
        .putObject("schema")
        .put("type", "string")
        .put("pattern", RequestTimeout.pattern(limits.timeoutMillisMax()));
    ObjectNode key = parameters.addObject().put("name", "Idempotency-Key").put("in", "header");
    key.put(
        "description",
        "Lets the protocol recognize a retry. Use a new key for each request, and the same key"
            + " for its retries.");
    key.putObject("schema").put("type", "string").put("maxLength", HttpCall.KEY_LENGTH_MAX);
    return parameters;
  }

  private static ObjectNode replySchema(ReplyType reply) {
    ObjectNode schema = NODES.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    // Generated clients ignore `const`, and need the `enum` to tell the replies of a request apart.
    ObjectNode name = properties.putObject("reply").put("type", "string");
    name.put("const", reply.name()).putArray("enum").add(reply.name());
    String prefix = "reply_" + reply.name();
    ObjectNode fields =
        objectSchema(
            reply.form().columns().stream().map(Field::name).toList(), reply.types(), prefix);
    if (fields.at("/properties/rows") instanceof ObjectNode rows
        && rows.has("uniqueItems")
        && rows.path("items").has("properties")) {
      rows.put("description", "Sorted by the first column, then by the second, and so on")
          .remove("uniqueItems");
      rows.withObjectProperty("items").put("title", prefix + "_row");
    }
    properties.set("fields", fields.put("title", prefix + "_fields"));
    schema.putArray("required").add("reply").add("fields");
    return schema;
  }

  private static ObjectNode problemSchema() {
    ObjectNode schema = NODES.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    for (String name : List.of("type", "title", "detail", "field", "parameter", "origin")) {
      properties.putObject(name).put("type", "string");
    }
    properties.putObject("status").put("type", "integer");
    properties.putObject("bytesMax").put("type", "integer").put("format", "int64");
    properties.putObject("requestsMax").put("type", "integer");
    properties.putObject("requests").put("type", "array").putObject("items").put("type", "string");
    return schema;
  }

  private static ObjectNode objectSchema(
      List<String> names, List<DeclaredType> types, String title) {
    ObjectNode schema = NODES.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    ArrayNode required = schema.putArray("required");
    for (int i = 0; i < names.size(); i++) {
      properties.set(names.get(i), typeSchema(types.get(i), title + "_" + names.get(i)));
      if (types.get(i).kind() != DeclaredType.Kind.OPTIONAL) {
        required.add(names.get(i));
      }
    }
    return schema.put("additionalProperties", false).put("title", title);
  }

  private static ObjectNode typeSchema(DeclaredType type, String title) {
    ObjectNode schema = NODES.objectNode();
    return switch (type.kind()) {
      case BASIC ->
          switch ((Type.Basic) type.stored()) {
            case INT -> schema.put("type", "integer").put("format", "int64");
            case BOOL -> schema.put("type", "boolean");
            case STRING -> schema.put("type", "string");
            case BYTES -> schema.put("type", "string").put("contentEncoding", "base64");
            case NODE ->
                schema
                    .put("type", "string")
                    .put("description", "A node, such as acceptor[1], or nobody");
            case CLIENT ->
                schema
                    .put("type", "string")
                    .put("description", "A session, as client: and 32 hex digits, or nobody");
          };
      case TUPLE -> {
        ArrayNode items = schema.put("type", "array").putArray("prefixItems");
        type.parts().forEach(element -> items.add(typeSchema(element, title + "_" + items.size())));
        yield schema.put("minItems", items.size()).put("maxItems", items.size());
      }
      case SET -> {
        schema.put("type", "array").set("items", typeSchema(type.part(0), title));
        yield schema
            .put("uniqueItems", true)
            .put(
                "description",
                "A set: duplicates are dropped, and the order is not kept. A list keeps both.");
      }
      case LIST -> schema.put("type", "array").set("items", typeSchema(type.part(0), title));
      case RECORD -> objectSchema(type.names(), type.parts(), title);
      case OPTIONAL -> {
        ObjectNode present = typeSchema(type.part(0), title);
        yield present.set("type", NODES.arrayNode().add(present.get("type")).add("null"));
      }
    };
  }

  private static String schema(String name) {
    return "#/components/schemas/" + name;
  }
}
