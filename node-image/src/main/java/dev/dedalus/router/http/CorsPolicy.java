package dev.dedalus.router.http;

import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.cors.CorsConfigBuilder;
import io.netty.handler.codec.http.cors.CorsHandler;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The origins whose web pages may send requests and read responses (CORS): a list of origins, or
 * all. The policy does not affect clients other than browsers.
 *
 * @param allowed {@code https://app.example.com}, or {@code *} alone
 */
public record CorsPolicy(List<String> allowed) {
  /** Allows no cross-origin requests. */
  public static final CorsPolicy NONE = new CorsPolicy(List.of());

  private static final String ALL = "*";
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/\\s,]+");
  private static final int REMEMBERED_SECONDS = 600;

  public CorsPolicy {
    allowed = List.copyOf(allowed);
  }

  /**
   * Parses a comma-separated list of origins.
   *
   * @throws IllegalArgumentException if an entry is not an origin; the message names it
   */
  public static CorsPolicy parse(String list) {
    List<String> origins = Arrays.stream(list.split(",", -1)).map(String::strip).toList();
    for (String origin : origins) {
      if (!ORIGIN.matcher(origin).matches() && !origins.equals(List.of(ALL))) {
        throw new IllegalArgumentException(
            "expected an origin such as https://app.example.com, or * for all, not \""
                + origin
                + "\"");
      }
    }
    return new CorsPolicy(origins);
  }

  /** Creates the CORS handler for one connection; empty if no origin is allowed. */
  public Optional<ChannelHandler> handler() {
    if (allowed.isEmpty()) {
      return Optional.empty();
    }
    CorsConfigBuilder builder =
        allowed.contains(ALL)
            ? CorsConfigBuilder.forAnyOrigin()
            : CorsConfigBuilder.forOrigins(allowed.toArray(String[]::new));
    return Optional.of(
        new CorsHandler(
            builder
                .allowedRequestMethods(HttpMethod.GET, HttpMethod.POST)
                .allowedRequestHeaders(
                    HttpHeaderNames.CONTENT_TYPE.toString(), "idempotency-key", "prefer")
                .exposeHeaders(HttpHeaderNames.RETRY_AFTER)
                .maxAge(REMEMBERED_SECONDS)
                .build()));
  }
}
