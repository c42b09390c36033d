package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.courier.Purges;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.service.DeadLetters;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.RouterProtocol;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves one exchange on {@code /v1/dead-letters} or {@code /v1/parked-messages}
 * (docs/reference/client-api.md#dead-letters).
 */
record DeadLetterApi(DeadLetters letters, HttpExchange exchange) {
  private static final String PATH = "/v1/dead-letters";
  private static final Pattern ACTION = Pattern.compile(PATH + "(?:/([^/]{1,32}))?/(retry|drop)");
  private static final String PARKED_PATH = "/v1/parked-messages/";
  private static final Pattern PURGE = Pattern.compile(PARKED_PATH + "([^/]{1,256})/drop");
  private static final Set<String> PARAMETERS = Set.of("after", "channel", "timer", "key");

  static boolean serves(String path) {
    return path.startsWith(PATH)
        ? path.equals(PATH) || ACTION.matcher(path).matches()
        : path.startsWith(PARKED_PATH) && PURGE.matcher(path).matches();
  }

  void handle(
      FullHttpRequest request, QueryStringDecoder uri, Optional<HttpAuthentication> authentication)
      throws ProblemException {
    PathMethods methods = uri.path().equals(PATH) ? PathMethods.TELLS : PathMethods.TAKES;
    methods.require(request);
    if (request.method().equals(HttpMethod.OPTIONS)) {
      exchange.allowed(methods);
      return;
    }
    if (authentication.isPresent()) {
      authentication.get().authorize(RouterProtocol.DEAD_LETTERS);
    }
    Matcher purge = PURGE.matcher(uri.path());
    Matcher action = ACTION.matcher(uri.path());
    if (purge.matches()) {
      then(letters.dropParked(handler("path", purge.group(1), false)), this::purged);
    } else if (!action.matches()) {
      then(letters.list(filter(uri), after(uri)), this::list);
    } else if (action.group(1) != null) {
      change(action(action), id("path", action.group(1)));
    } else {
      requireSelection(uri);
      then(letters.applyToAll(action(action), filter(uri), after(uri)), this::changedAll);
    }
  }

  private static DeadLetters.Action action(Matcher path) {
    return DeadLetters.Action.valueOf(path.group(2).toUpperCase(Locale.ROOT));
  }

  private static Optional<String> parameter(QueryStringDecoder uri, String name) {
    return Optional.ofNullable(uri.parameters().get(name)).map(List::getFirst);
  }

  /** A misspelled parameter or an empty id in a script must not select more letters. */
  private static void requireSelection(QueryStringDecoder uri) throws ProblemException {
    for (Map.Entry<String, List<String>> one : uri.parameters().entrySet()) {
      if (!PARAMETERS.contains(one.getKey()) || one.getValue().size() > 1) {
        throw new ProblemException(
            Problem.parameter(
                one.getKey(), "expected at most one each of channel, timer, key and after"));
      }
    }
    if (parameter(uri, "channel").isPresent() == parameter(uri, "timer").isPresent()) {
      throw new ProblemException(
          Problem.parameter("channel", "name either the channel or the table of timers"));
    }
  }

  private DeadLetters.Filter filter(QueryStringDecoder uri) throws ProblemException {
    String kind = parameter(uri, "timer").isPresent() ? "timer" : "channel";
    Optional<String> name = parameter(uri, kind);
    if (name.isPresent()) {
      var _ = handler(kind, name.get(), kind.equals("timer"));
    }
    return new DeadLetters.Filter(name, parameter(uri, "key"));
  }

  private Handler handler(String parameter, String name, boolean isTimer) throws ProblemException {
    List<Handler> known =
        letters.handlers().stream().filter(one -> one.isTimer() == isTimer).toList();
    return known.stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new ProblemException(
                Problem.parameter(
                    parameter,
                    "expected one of the service's %s: %s"
                        .formatted(
                            isTimer ? "tables of timers" : "channels",
                            known.stream().map(Handler::name).toList()))));
  }

  private static DeadLetters.Id after(QueryStringDecoder uri) throws ProblemException {
    return id("after", parameter(uri, "after").orElse(DeadLetters.Id.START.toString()));
  }

  private static DeadLetters.Id id(String parameter, String text) throws ProblemException {
    return DeadLetters.Id.parse(text)
        .orElseThrow(() ->
            new ProblemException(Problem.parameter(parameter, "expected the id of a dead letter")));
  }

  private void list(DeadLetters.Progress<List<DeadLetters.Letter>> page) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode all = json.putArray("letters");
    for (DeadLetters.Letter letter : page.letters()) {
      all.addObject()
          .put("id", letter.id().toString())
          .put(letter.isTimer() ? "timer" : "channel", letter.name())
          .put("time", Instant.ofEpochMilli(letter.time()).toString())
          .put("error", letter.error())
          .set("fields", letter.fields());
    }
    // An empty list is otherwise the end.
    page.last().filter(_ -> all.isEmpty()).ifPresent(last -> json.put("after", last.toString()));
    complete(json);
  }

  private void changedAll(DeadLetters.Progress<Long> progress) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("letters", progress.letters());
    progress.last().ifPresent(last -> json.put("after", last.toString()));
    complete(json);
  }

  private void purged(Purges.Result result) {
    complete(
        JsonNodeFactory.instance
            .objectNode()
            .put("dropped", result.dropped())
            .put("complete", result.isComplete()));
  }

  private void complete(ObjectNode json) {
    exchange.complete(HttpResponseStatus.OK, "application/json", json.toString());
  }

  private void change(DeadLetters.Action action, DeadLetters.Id id) {
    then(
        letters.apply(DeadLetters.Action.LIST, id),
        found -> {
          if (found.isEmpty()) {
            exchange.refuse(Problem.noLetter(id.toString()));
          } else {
            then(letters.apply(action, id), remaining -> changed(found.get(), remaining));
          }
        });
  }

  private void changed(DeadLetters.Letter before, Optional<DeadLetters.Letter> remaining) {
    if (remaining.isEmpty()) {
      complete(JsonNodeFactory.instance.objectNode());
      return;
    }
    // A transaction that fails again gives its letter a new time.
    String hint =
        before.isTimer() && remaining.get().equals(before)
            ? ". If it failed before library revision 6, and its key has a newer row, drop it"
            : "";
    refuse(
        RefusalReason.CONSTRAINT, "it is still a dead letter: " + remaining.get().error() + hint);
  }

  private <T> void then(CompletableFuture<T> operation, Consumer<T> next) {
    var _ =
        operation
            .thenAccept(next)
            .exceptionally(failure -> {
              Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
              refuse(
                  cause instanceof RequestException known ? known.reason() : RefusalReason.FAILED,
                  String.valueOf(cause.getMessage()));
              return null;
            });
  }

  private void refuse(RefusalReason reason, String detail) {
    exchange.refuse(Problem.of(new Answer.Refused(reason, detail)));
  }
}
