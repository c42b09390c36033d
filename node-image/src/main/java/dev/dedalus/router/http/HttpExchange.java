package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.client.Field;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Waiter;
import dev.dedalus.value.Row;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** One HTTP request and its response, which is queued until earlier responses have been sent. */
final class HttpExchange implements Waiter {
  /** The maximum length of an {@code Idempotency-Key}, in characters. */
  static final int KEY_LENGTH_MAX = 256;

  private final KeepAlive keepAlive;
  private final Runnable completed;
  private Optional<FullHttpResponse> response = Optional.empty();
  private boolean needsOtherRouter;

  /**
   * Starts an exchange.
   *
   * @param keepAlive whether the connection stays open after the response
   * @param completed is called when the response is ready
   */
  HttpExchange(KeepAlive keepAlive, Runnable completed) {
    this.keepAlive = keepAlive;
    this.completed = completed;
  }

  KeepAlive keepAlive() {
    return keepAlive;
  }

  /** Returns whether the response tells the client to retry at another router. */
  boolean needsOtherRouter() {
    return needsOtherRouter;
  }

  /** Returns the response, or empty if it is not ready yet. */
  Optional<FullHttpResponse> response() {
    return response;
  }

  @Override
  public void ended(long id, Answer answer) {
    switch (answer) {
      case Answer.Replied replied ->
          complete(HttpResponseStatus.OK, "application/json", reply(replied));
      case Answer.Refused refused -> {
        needsOtherRouter = refused.reason() == RefusalReason.STOPPING;
        refuse(Problem.of(refused));
      }
    }
  }

  /** Responds with a problem document. */
  void refuse(Problem problem) {
    FullHttpResponse document =
        document(
            HttpResponseStatus.valueOf(problem.status()),
            "application/problem+json",
            problem.json());
    problem.headers().forEach((name, value) -> document.headers().set(name, value));
    complete(document);
  }

  /** Responds with 202 to a request that has no reply, unless the request was already rejected. */
  void accepted() {
    if (response.isEmpty()) {
      complete(HttpResponseStatus.ACCEPTED, "application/json", "{}");
    }
  }

  /** Responds to {@code OPTIONS} with the methods that the path allows. */
  void allowed(PathMethods methods) {
    FullHttpResponse none =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT);
    none.headers().set(HttpHeaderNames.ALLOW, methods.all());
    complete(none);
  }

  /** Responds with a document. */
  void complete(HttpResponseStatus status, String mediaType, String text) {
    complete(document(status, mediaType, text));
  }

  private void complete(FullHttpResponse whole) {
    response = Optional.of(whole);
    completed.run();
  }

  private static FullHttpResponse document(
      HttpResponseStatus status, String mediaType, String text) {
    FullHttpResponse document =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            status,
            Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8)));
    document.headers().set(HttpHeaderNames.CONTENT_TYPE, mediaType);
    document.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, document.content().readableBytes());
    return document;
  }

  private String reply(Answer.Replied replied) {
    ReplyForm form = replied.reply().form();
    Row row = replied.reply().codec().row(replied.row());
    ObjectNode document = JsonNodeFactory.instance.objectNode().put("reply", form.name());
    ObjectNode fields = document.putObject("fields");
    List<Field> columns = form.columns();
    List<String> rowColumns = replied.reply().rowColumns().stream().map(Field::name).toList();
    for (int i = 0; i < columns.size(); i++) {
      boolean isRows = i == columns.size() - 1 && !rowColumns.isEmpty();
      fields.set(
          columns.get(i).name(),
          isRows ? JsonValues.writeRows(row.get(i), rowColumns) : JsonValues.write(row.get(i)));
    }
    return document.toString();
  }
}
