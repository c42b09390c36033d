package dev.dedalus.cli.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RequestForm;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.value.Row;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * A request of the workload, as the routers' catalogue describes it.
 *
 * @param number its position in the catalogue
 * @param isKeyed whether it has an idempotency key over HTTP
 */
record RequestKind(
    RequestForm form, int number, FieldDetails details, Supplier<Row> values, boolean isKeyed) {

  /** Draws the fields of a request. */
  Row draw() {
    return details.normalized(form.fields(), values.get());
  }

  /** Returns fields as the body of an HTTP call. */
  ObjectNode json(Row fields) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    for (int i = 0; i < fields.arity(); i++) {
      Field field = form.fields().get(i);
      json.set(field.name(), JsonValues.write(fields.get(i), details.type(field)));
    }
    return json;
  }

  /** Returns a new idempotency key, if this kind has keys. */
  Optional<String> newKey() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return isKeyed
        ? Optional.of(new UUID(random.nextLong(), random.nextLong()).toString())
        : Optional.empty();
  }
}
