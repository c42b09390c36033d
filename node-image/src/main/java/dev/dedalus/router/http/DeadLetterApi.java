package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.RequestException;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.DeadLetters;
import dev.dedalus.semantics.RouterProtocol;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves one exchange on {@code /v1/dead-letters} (docs/reference/client-api.md#dead-letters). */
record DeadLetterApi(DeadLetters letters, HttpExchange exchange) {
  private static final String PATH = "/v1/dead-letters";
  private static final Pattern ACTION = Pattern.compile(PATH + "/([^/]{1,32})/(retry|drop)");

  static boolean serves(String path) {
    return path.startsWith(PATH) && (path.equals(PATH) || ACTION.matcher(path).matches());
  }

  void handle(
      FullHttpRequest request, QueryStringDecoder uri, Optional<HttpAuthentication> authentication)
      throws ProblemException {
    Matcher action = ACTION.matcher(uri.path());
    PathMethods methods = action.matches() ? PathMethods.TAKES : PathMethods.TELLS;
    methods.require(request);
    if (request.method().equals(HttpMethod.OPTIONS)) {
      exchange.allowed(methods);
      return;
    }
    if (authentication.isPresent()) {
      authentication.get().authorize(RouterProtocol.DEAD_LETTERS);
    }
    if (methods == PathMethods.TELLS) {
      String after =
          uri.parameters()
              .getOrDefault("after", List.of(DeadLetters.Id.START.toString()))
              .getFirst();
      then(letters.after(id("after", after)), this::list);
    } else {
      change(
          DeadLetters.Action.valueOf(action.group(2).toUpperCase(Locale.ROOT)),
          id("path", action.group(1)));
    }
  }

  private static DeadLetters.Id id(String parameter, String text) throws ProblemException {
    return DeadLetters.Id.parse(text)
        .orElseThrow(() ->
            new ProblemException(Problem.parameter(parameter, "expected the id of a dead letter")));
  }

  private void list(List<DeadLetters.Letter> page) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode all = json.putArray("letters");
    for (DeadLetters.Letter letter : page) {
      all.addObject()
          .put("id", letter.id().toString())
          .put(letter.isTimer() ? "timer" : "channel", letter.name())
          .put("time", Instant.ofEpochMilli(letter.time()).toString())
          .put("error", letter.error())
          .set("fields", letter.fields());
    }
    exchange.complete(HttpResponseStatus.OK, "application/json", json.toString());
  }

  private void change(DeadLetters.Action action, DeadLetters.Id id) {
    then(
        letters.apply(DeadLetters.Action.LIST, id),
        found -> {
          if (found.isEmpty()) {
            exchange.refuse(Problem.noLetter(id.toString()));
          } else {
            then(letters.apply(action, id), this::changed);
          }
        });
  }

  private void changed(Optional<DeadLetters.Letter> remaining) {
    remaining.ifPresentOrElse(
        letter -> refuse(RefusalReason.CONSTRAINT, "it is still a dead letter: " + letter.error()),
        () -> exchange.complete(HttpResponseStatus.OK, "application/json", "{}"));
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
