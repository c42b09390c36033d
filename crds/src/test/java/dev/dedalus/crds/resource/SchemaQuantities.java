package dev.dedalus.crds.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.Quantity;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;

/**
 * Lets quantities be numbers too. A schema cannot say "a text or a number" but for whole numbers,
 * so it names no type, and what each type has to keep to; anything else the operator refuses.
 */
final class SchemaQuantities {
  private static final int LENGTH_MAX = 24;

  private SchemaQuantities() {}

  static void fill(JsonNode schema, Class<?> type) {
    for (RecordComponent component : type.getRecordComponents()) {
      ObjectNode property = (ObjectNode) schema.at("/properties/" + SchemaDefaults.name(component));
      boolean isMap = component.getType() == java.util.Map.class;
      Quantity quantity = component.getAccessor().getAnnotation(Quantity.class);
      if (quantity != null) {
        quantity(isMap ? (ObjectNode) property.get("additionalProperties") : property, quantity);
      } else if (component.getType().isRecord()) {
        fill(property, component.getType());
      } else if (isMap
          && component.getGenericType() instanceof ParameterizedType generic
          && generic.getActualTypeArguments()[1] instanceof Class<?> value
          && value.isRecord()) {
        fill(property.get("additionalProperties"), value);
      }
    }
  }

  private static void quantity(ObjectNode property, Quantity quantity) {
    property.remove("type");
    property.put("x-kubernetes-preserve-unknown-fields", true);
    property.put("minimum", quantity.schemaMinimum());
    if (!quantity.schemaPattern().isEmpty()) {
      property.put("pattern", "^(?:" + quantity.schemaPattern() + ")$");
    } else if (!property.has("pattern")) {
      property.put("maxLength", LENGTH_MAX);
      property.put("pattern", "^" + Quantity.PATTERN + "$");
    }
  }
}
