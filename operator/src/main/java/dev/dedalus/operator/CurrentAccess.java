package dev.dedalus.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.access.AccessFile;
import dev.dedalus.crds.Access;
import java.util.List;

/**
 * Applies the sources and the credentials of a spec whose plan waits, so that a revocation never
 * waits with it. None of these changes restarts a pod.
 */
final class CurrentAccess {
  private static final List<String> CALLERS = List.of("serviceAccounts", "certificateNames");
  private static final List<String> FIELDS =
      List.of("from", "anonymous", "plaintext", "token", "rules", "audience");

  private CurrentAccess() {}

  /**
   * Returns a copy of the earlier settings with the access of the current spec.
   *
   * @param requests the requests of the program that waits
   */
  static ObjectNode applyTo(ObjectNode earlier, ObjectNode current, List<String> requests) {
    ObjectNode settings = earlier.deepCopy();
    ObjectNode access = settings.withObjectProperty("access").without(FIELDS);
    if (current.path("access") instanceof ObjectNode given) {
      access.setAll(given.deepCopy().retain(FIELDS));
    }
    if (earlier.at("/access/rules") instanceof ArrayNode before
        && current.at("/access/rules") instanceof ArrayNode wanted) {
      ArrayNode rules = wanted.deepCopy();
      before
          .valueStream()
          .map(rule -> forRemovedRequests(rule, wanted, requests))
          .filter(rule -> !rule.path("requests").isEmpty())
          .filter(rule -> CALLERS.stream().anyMatch(kind -> !rule.path(kind).isEmpty()))
          .limit(Math.max(0, Access.RULES_MAX - wanted.size()))
          .forEach(rules::add);
      access.set("rules", rules);
    }
    return settings;
  }

  /**
   * The new rules cannot name a request that only the running program has. A caller keeps such a
   * request for as long as the new rules list that caller.
   */
  private static ObjectNode forRemovedRequests(
      JsonNode rule, ArrayNode wanted, List<String> requests) {
    ObjectNode kept = wanted.objectNode();
    for (String kind : CALLERS) {
      List<JsonNode> listed =
          wanted.valueStream().flatMap(other -> other.path(kind).valueStream()).toList();
      rule.path(kind).valueStream().filter(listed::contains).forEach(kept.putArray(kind)::add);
    }
    rule.path("requests")
        .valueStream()
        .filter(name -> !name.asText().equals(AccessFile.ALL) && !requests.contains(name.asText()))
        .forEach(kept.putArray("requests")::add);
    return kept;
  }
}
