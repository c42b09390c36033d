package dev.dedalus.router.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import io.netty.handler.codec.http.HttpUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/**
 * Parses a request's fields from an HTTP body. The body is a JSON object or, if the request's only
 * field is of type bytes or string, that field's raw value.
 */
final class HttpFields {
  private static final int DEPTH_MAX = 100;
  private static final String JSON = "application/json";

  private final ObjectReader reader =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build()
          .readerFor(JsonNode.class);

  /**
   * Parses the fields.
   *
   * @param mediaType the {@code Content-Type} header; if it is empty, the body must be JSON or
   *     empty
   */
  Row read(RequestType request, String mediaType, byte[] body, IntegerFormat integers)
      throws ProblemException {
    RequestForm form = request.form();
    String type =
        mediaType.equals(JSON) ? JSON : mediaType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    return switch (type) {
      case "", JSON -> read(request, object(request, body), integers);
      case "text/plain", "application/octet-stream" -> Row.of(plain(form, type, mediaType, body));
      default ->
          throw new ProblemException(
              Problem.mediaType(
                  type
                      + " is not supported; use application/json"
                      + (isPlain(form) ? " or text/plain" : "")));
    };
  }

  /** Returns whether the request accepts a raw body as its only field. */
  static boolean isPlain(RequestForm form) {
    List<Field> fields = form.fields();
    return fields.size() == 1
        && (fields.getFirst().type() == Type.Basic.BYTES
            || fields.getFirst().type() == Type.Basic.STRING);
  }

  private static Value plain(RequestForm form, String type, String mediaType, byte[] body)
      throws ProblemException {
    if (!isPlain(form)) {
      throw new ProblemException(
          Problem.mediaType(
              type
                  + " needs a request with one field of type bytes or string; use application/json"));
    }
    Field field = form.fields().getFirst();
    if (field.type() == Type.Basic.BYTES) {
      return Value.BytesValue.wrap(body);
    }
    Charset charset = HttpUtil.getCharset(mediaType, StandardCharsets.UTF_8);
    try {
      return Value.of(charset.newDecoder().decode(ByteBuffer.wrap(body)).toString());
    } catch (CharacterCodingException e) {
      throw new ProblemException(Problem.body("the body is not valid " + charset.name()));
    }
  }

  private JsonNode object(RequestType request, byte[] body) throws ProblemException {
    if (body.length == 0 && request.details().defaults().size() == request.form().fields().size()) {
      return reader.createObjectNode();
    }
    JsonNode json = parse(body, 0, body.length, "body");
    if (!json.isObject()) {
      throw new ProblemException(Problem.body("expected a JSON object with the request's fields"));
    }
    return json;
  }

  /** Reads the fields from the members of an object. */
  static Row read(RequestType request, JsonNode object, IntegerFormat integers)
      throws ProblemException {
    RequestForm form = request.form();
    FieldDetails details = request.details();
    Iterator<String> names = object.fieldNames();
    while (names.hasNext()) {
      refuseUnknown(form, names.next());
    }
    Value[] values = new Value[form.fields().size()];
    for (int i = 0; i < values.length; i++) {
      Field field = form.fields().get(i);
      JsonNode json = object.get(field.name());
      Value fallback = details.defaults().get(field.name());
      if (json == null && fallback != null) {
        values[i] = fallback;
        continue;
      }
      if (json == null) {
        throw new ProblemException(
            Problem.field(
                field.name(), field.name() + " is missing; expected " + details.type(field)));
      }
      try {
        values[i] = JsonValues.read(json, details.type(field), integers::read);
      } catch (IllegalArgumentException e) {
        throw new ProblemException(
            Problem.field(field.name(), field.name() + ": " + e.getMessage()));
      }
    }
    return Row.wrap(values);
  }

  JsonNode parse(byte[] body, BatchLine line) throws ProblemException {
    return parse(body, line.offset(), line.length(), "line");
  }

  private JsonNode parse(byte[] body, int offset, int length, String what) throws ProblemException {
    try {
      return reader.readTree(body, offset, length);
    } catch (JsonProcessingException e) {
      throw new ProblemException(
          Problem.body("the " + what + " is not valid JSON: " + e.getOriginalMessage()));
    } catch (IOException | NumberFormatException e) {
      throw new ProblemException(Problem.body("the " + what + " is not valid JSON"));
    }
  }

  private static void refuseUnknown(RequestForm form, String name) throws ProblemException {
    for (Field field : form.fields()) {
      if (field.name().equals(name)) {
        return;
      }
    }
    String why =
        name.equals("id") || name.equals("low")
            ? " is set by the router and must be omitted"
            : " is not a field of " + form.name();
    List<String> known = form.fields().stream().map(Field::name).toList();
    throw new ProblemException(
        Problem.field(name, name + why + "; fields: " + String.join(", ", known)));
  }
}
