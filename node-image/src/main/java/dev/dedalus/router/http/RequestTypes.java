package dev.dedalus.router.http;

import dev.dedalus.router.request.RequestType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The requests of a protocol, by the names that HTTP clients use. */
final class RequestTypes {
  private final Map<String, RequestType> byName = new LinkedHashMap<>();

  RequestTypes(List<RequestType> types) {
    types.forEach(type -> byName.put(type.form().name(), type));
  }

  RequestType named(String name) throws ProblemException {
    RequestType type = byName.get(name);
    if (type == null) {
      throw new ProblemException(Problem.noRequest(name, List.copyOf(byName.keySet())));
    }
    return type;
  }

  /** Returns the names of the requests whose retries the program recognizes. */
  List<String> deduplicated() {
    return byName.values().stream()
        .filter(type -> type.details().isDeduplicated())
        .map(type -> type.form().name())
        .toList();
  }
}
