package dev.dedalus.crds.resource;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders docs/reference/resources.md from the generated CRDs, with one table for each object. */
final class ReferencePage {
  private static final String INTRODUCTION =
      """
      # Custom resources

      <!-- Do not edit. CrdYamlTest rewrites this page with -Daccept=true. -->

      *This page is generated from the classes of the resources in `crds/`.*

      This page lists every field of the two custom resource definitions (CRDs),
      [DedalusProtocol](#dedalusprotocol) and [DedalusPlan](#dedalusplan). Both are namespaced, and
      have the API version `dedalus.dev/v1alpha1`. The [glossary](../concepts/concepts.md)
      defines the terms, and [Conditions and events](conditions.md) explains the status.

      `kubectl explain` prints the same descriptions. Pass it the heading of a table:

          kubectl explain ded.spec.goals

      The Default column shows the value that the API server fills in. A *quantity* is a number, or
      a string with a unit such as `500m` or `1Gi`.
      """;

  /** Schema keywords that have a numeric value, each with its wording. */
  private static final List<Map.Entry<String, String>> BOUNDS =
      List.of(
          Map.entry("minimum", "at least #"),
          Map.entry("maximum", "at most #"),
          Map.entry("minLength", "length at least #"),
          Map.entry("maxLength", "length at most #"),
          Map.entry("maxItems", "at most # items"),
          Map.entry("maxProperties", "at most # entries"));

  private ReferencePage() {}

  static String of(List<CrdYaml> definitions) {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (CrdYaml definition : definitions) {
      SchemaField root = definition.root();
      List<SchemaField> objects = root.tree().filter(one -> !one.children().isEmpty()).toList();
      for (SchemaField object : objects) {
        if (object.equals(canonical(object, objects))) {
          page.append(object.equals(root) ? "\n## " + definition.kind() : "\n### " + object.path());
          page.append("\n\n").append(section(object, objects));
        }
      }
    }
    return page.toString();
  }

  /** Objects with identical fields share one table, which is under the shortest of their paths. */
  private static SchemaField canonical(SchemaField object, List<SchemaField> objects) {
    JsonNode fields = object.element().path("properties");
    return objects.stream()
        .filter(other -> other.element().path("properties").equals(fields))
        .min(Comparator.comparingInt(other -> other.path().length()))
        .orElseThrow();
  }

  private static String section(SchemaField object, List<SchemaField> objects) {
    StringBuilder text = new StringBuilder(object.description());
    text.append("\n\n| Field | Type | Default | Constraints | Description |\n");
    text.append("| --- | --- | --- | --- | --- |\n");
    object.children().forEach(field -> text.append(row(field, objects)));
    JsonNode rules = object.element().path("x-kubernetes-validations");
    if (!rules.isEmpty()) {
      text.append("\nThe API server also enforces rules with these error messages:\n\n");
      rules.forEach(rule -> text.append("- `").append(rule.path("message").asText()).append("`\n"));
    }
    return text.toString();
  }

  private static String row(SchemaField field, List<SchemaField> objects) {
    String type = type(field.schema());
    if (!field.children().isEmpty()) {
      String anchor = canonical(field, objects).path().replace(".", "").toLowerCase(Locale.ROOT);
      type = "[" + type + "](#" + anchor + ")";
    }
    // The whole description of such a field is above its table.
    boolean hasOwnTable = !field.children().isEmpty() && field.equals(canonical(field, objects));
    JsonNode fallback = field.schema().path("default");
    List<String> cells =
        List.of(
            code(field.name()),
            type,
            fallback.isValueNode() ? code(fallback.asText()) : "",
            constraints(field),
            hasOwnTable ? field.description().split("(?<=\\.) ", 2)[0] : field.description());
    return cells.stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }

  private static String type(JsonNode schema) {
    if (schema.has("items")) {
      return "list of " + type(schema.path("items"));
    }
    if (schema.has("additionalProperties")) {
      return "map of " + type(schema.path("additionalProperties"));
    }
    if (schema.has("type")) {
      return schema.path(schema.has("format") ? "format" : "type").asText();
    }
    // SchemaQuantities gives a quantity a pattern but no type.
    return schema.has("pattern") ? "quantity" : "any";
  }

  private static String constraints(SchemaField field) {
    List<String> all = new ArrayList<>();
    if (field.required()) {
      all.add("required");
    }
    if (!field.allowedValues().isEmpty()) {
      all.add(
          "one of "
              + field.allowedValues().stream().map(ReferencePage::code).collect(joining(", ")));
    }
    all.addAll(bounds(field.schema()));
    List<String> ofElements = bounds(field.element());
    if (!field.element().equals(field.schema()) && !ofElements.isEmpty()) {
      all.add("each value: " + String.join(", ", ofElements));
    }
    return String.join("; ", all);
  }

  private static List<String> bounds(JsonNode schema) {
    List<String> bounds = new ArrayList<>();
    for (Map.Entry<String, String> bound : BOUNDS) {
      if (schema.has(bound.getKey())) {
        boolean isExclusive =
            bound.getKey().equals("minimum") && schema.path("exclusiveMinimum").asBoolean();
        String number =
            schema.path(bound.getKey()).decimalValue().stripTrailingZeros().toPlainString();
        bounds.add((isExclusive ? "greater than #" : bound.getValue()).replace("#", number));
      }
    }
    if (schema.has("pattern")) {
      bounds.add("matches " + code(schema.path("pattern").asText()));
    }
    return bounds;
  }

  private static String code(String text) {
    return "`" + text + "`";
  }
}
