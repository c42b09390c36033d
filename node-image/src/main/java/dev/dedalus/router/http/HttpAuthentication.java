package dev.dedalus.router.http;

import dev.dedalus.router.access.Caller;
import dev.dedalus.router.access.ConnectionAccess;
import dev.dedalus.router.access.Rejection;
import dev.dedalus.router.access.Verdict;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates each HTTP request of a connection by its header, before its body is buffered or
 * decompressed. A rejected request passes on without its body, so that its response still gets the
 * CORS headers and keeps its place in the order. All later input of the connection is discarded.
 */
public final class HttpAuthentication extends ChannelInboundHandlerAdapter {
  private static final String BEARER = "Bearer ";
  private static final List<AsciiString> CORS_HEADERS =
      List.of(HttpHeaderNames.ORIGIN, HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD);
  private static final Rejection NOT_BEARER =
      new Rejection(
          Rejection.Cause.INVALID_TOKEN,
          "expected one header of the form Authorization: Bearer TOKEN");

  private final ConnectionAccess access;
  private @Nullable Verdict verdict;
  private boolean ended;

  public HttpAuthentication(ConnectionAccess access) {
    this.access = access;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!ended && message instanceof HttpRequest head) {
      verdict = authenticate(head);
      if (verdict instanceof Rejection) {
        // A browser sends its preflight without credentials, and the request on the same
        // connection.
        ended = !isPreflight(head) || head.decoderResult().isFailure();
        ctx.fireChannelRead(withoutBody(head));
      } else {
        access.accept();
      }
    }
    if (verdict instanceof Caller) {
      ctx.fireChannelRead(message);
    } else {
      ReferenceCountUtil.release(message);
    }
  }

  /**
   * Returns the problem of the current request if it has no caller that a rule names. The
   * connection must then close.
   */
  Optional<Problem> problem() {
    if (!(verdict instanceof Rejection rejection)) {
      return Optional.empty();
    }
    ended = true;
    access.record(rejection);
    return Optional.of(Problem.of(rejection));
  }

  /**
   * Returns the {@link Caller#scope} of the current request's caller, or null if it has none.
   *
   * @throws ProblemException if the caller may not send the request
   */
  @Nullable String authorize(String request) throws ProblemException {
    return require(access.authorize(require(verdict), request)).scope().orElse(null);
  }

  /** Returns the name that separates the caller's sessions from others, if it has one. */
  @Nullable String scope() throws ProblemException {
    return require(verdict).scope().orElse(null);
  }

  private Caller require(@Nullable Verdict given) throws ProblemException {
    return switch (given) {
      case Caller caller -> caller;
      case Rejection rejection -> {
        access.record(rejection);
        throw new ProblemException(Problem.of(rejection));
      }
      case null -> throw new IllegalStateException("a request arrived without a header");
    };
  }

  private Verdict authenticate(HttpRequest head) {
    List<String> given = head.headers().getAll(HttpHeaderNames.AUTHORIZATION);
    if (given.isEmpty()) {
      return access.caller();
    }
    String value = given.getFirst();
    if (given.size() == 1 && value.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return access.callerOf(value.substring(BEARER.length()).strip());
    }
    return access.isAnonymous() ? access.caller() : NOT_BEARER;
  }

  private static boolean isPreflight(HttpRequest head) {
    return head.method().equals(HttpMethod.OPTIONS)
        && !head.headers().contains(HttpHeaderNames.AUTHORIZATION)
        && CORS_HEADERS.stream().allMatch(head.headers()::contains);
  }

  private static FullHttpRequest withoutBody(HttpRequest head) {
    FullHttpRequest request =
        new DefaultFullHttpRequest(head.protocolVersion(), head.method(), head.uri());
    request.setDecoderResult(head.decoderResult());
    request
        .headers()
        .set(head.headers())
        .remove(HttpHeaderNames.CONTENT_LENGTH)
        .remove(HttpHeaderNames.CONTENT_ENCODING)
        .remove(HttpHeaderNames.TRANSFER_ENCODING)
        .remove(HttpHeaderNames.EXPECT);
    return request;
  }
}
