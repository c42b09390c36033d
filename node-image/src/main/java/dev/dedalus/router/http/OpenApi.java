package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.Field;
import dev.dedalus.client.RequestForm;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.value.Type;
import java.util.List;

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

  /** Returns the description as JSON. */
  static String describe(
      String title, List<RequestType> requests, List<ReplyType> replyTypes, RouterLimits limits) {
    return new OpenApi(title, requests, replyTypes, limits).document().toString();
  }

  /** Returns the description for a router that requires a token or a client certificate. */
  static String describeWithSecurity(
      String title, List<RequestType> requests, List<ReplyType> replyTypes, RouterLimits limits) {
    ObjectNode root = new OpenApi(title, requests, replyTypes, limits).document();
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
    return root.toString();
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
    return root;
  }

  private ObjectNode operation(RequestType request) {
    RequestForm form = request.form();
    ObjectNode operation = NODES.objectNode().put("operationId", form.name());
    operation.set("parameters", parameters());
    ObjectNode body = operation.putObject("requestBody").put("required", !form.fields().isEmpty());
    ObjectNode content = body.putObject("content");
    content.putObject("application/json").set("schema", bodySchema(request));
    if (HttpFields.isPlain(form)) {
      content.putObject("text/plain").putObject("schema").put("type", "string");
    }
    ObjectNode responses = operation.putObject("responses");
    if (form.answered()) {
      ObjectNode answered =
          responses
              .putObject("200")
              .put("description", "The protocol's first reply to the request");
      ArrayNode replies =
          answered
              .putObject("content")
              .putObject("application/json")
              .putObject("schema")
              .putArray("oneOf");
      form.replies().forEach(reply -> replies.addObject().put("$ref", schema("reply." + reply)));
      problem(responses, "400", "The request is invalid and had no effect");
      problem(responses, "422", "The Idempotency-Key belongs to a different request");
      problem(
          responses,
          "500",
          "The request failed, or its reply is too large; it may have taken effect");
    } else {
      responses.putObject("202").put("description", "The request was sent; it declares no reply");
    }
    problem(responses, "default", "An error, as a problem document (RFC 9457)");
    return operation;
  }

  private static ObjectNode bodySchema(RequestType request) {
    ObjectNode schema = objectSchema(request.form().fields());
    schema.put("title", request.form().name() + "_request");
    ObjectNode properties = schema.withObjectProperty("properties");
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
        .putObject(status)
        .put("description", description)
        .putObject("content")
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
    key.putObject("schema").put("type", "string").put("maxLength", HttpExchange.KEY_LENGTH_MAX);
    return parameters;
  }

  private static ObjectNode replySchema(ReplyType reply) {
    ObjectNode schema = NODES.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    // Generated clients ignore `const`, and need the `enum` to tell the replies of a request apart.
    ObjectNode name = properties.putObject("reply").put("type", "string");
    name.put("const", reply.name()).putArray("enum").add(reply.name());
    String prefix = "reply_" + reply.name();
    ObjectNode fields = objectSchema(reply.form().columns());
    if (!reply.rowColumns().isEmpty()) {
      fields
          .withObjectProperty("properties")
          .putObject(reply.form().columns().getLast().name())
          .put("type", "array")
          .put("description", "Sorted by the first column, then by the second, and so on")
          .set("items", objectSchema(reply.rowColumns()).put("title", prefix + "_row"));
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
    properties.putObject("requests").put("type", "array").putObject("items").put("type", "string");
    return schema;
  }

  private static ObjectNode objectSchema(List<Field> fields) {
    ObjectNode schema = NODES.objectNode().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    fields.forEach(field -> properties.set(field.name(), typeSchema(field.type())));
    ArrayNode required = schema.putArray("required");
    fields.forEach(field -> required.add(field.name()));
    return schema.put("additionalProperties", false);
  }

  private static ObjectNode typeSchema(Type type) {
    ObjectNode schema = NODES.objectNode();
    return switch (type) {
      case Type.Basic basic ->
          switch (basic) {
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
      case Type.Tuple tuple -> {
        ArrayNode items = schema.put("type", "array").putArray("prefixItems");
        tuple.elements().forEach(element -> items.add(typeSchema(element)));
        yield schema.put("minItems", items.size()).put("maxItems", items.size());
      }
      case Type.SetOf set -> {
        schema.put("type", "array").set("items", typeSchema(set.element()));
        yield schema.put("uniqueItems", true);
      }
    };
  }

  private static String schema(String name) {
    return "#/components/schemas/" + name;
  }
}
