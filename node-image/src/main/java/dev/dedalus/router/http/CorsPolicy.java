package dev.dedalus.router.http;

import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.cors.CorsConfigBuilder;
import io.netty.handler.codec.http.cors.CorsHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The origins whose web pages may send requests and read responses (CORS): a list of origins, or
 * all. The policy does not affect clients other than browsers.
 *
 * <p>CORS headers alone only hide the response. A browser sends a {@code text/plain} POST without a
 * preflight request, so the router must also reject the request itself.
 *
 * @param allowed {@code https://app.example.com}, or {@code *} alone
 */
public record CorsPolicy(List<String> allowed) {
  /** Allows no cross-origin requests. */
  public static final CorsPolicy NONE = new CorsPolicy(List.of());

  private static final String ALL = "*";
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/\\s,]+");
  private static final int REMEMBERED_SECONDS = 600;
  private static final String SEC_FETCH_SITE = "sec-fetch-site";

  /** Host headers that no DNS server can point elsewhere: localhost and IP addresses. */
  private static final Pattern FIXED_HOST =
      Pattern.compile("(?i)(([a-z0-9.-]+\\.)?localhost|[0-9.]+|\\[[0-9a-f:.]+])(:[0-9]+)?");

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

  /**
   * Returns whether a request may be executed. That is so if it has no {@code Origin} header, if
   * its origin is listed, or if its page has the router's own origin, as behind a reverse proxy.
   *
   * <p>Browsers send {@code Sec-Fetch-Site} only over HTTPS and to localhost. Without it, the
   * origin is compared with the {@code Host} header. A site that points its own name at 127.0.0.1
   * (DNS rebinding) passes that comparison, so on the loopback interface the host must also be
   * fixed.
   *
   * @param local the address at which the request arrived
   */
  public boolean permits(HttpHeaders headers, SocketAddress local) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (origin == null || allowed.contains(ALL) || allowed.contains(origin)) {
      return true;
    }
    String site = headers.get(SEC_FETCH_SITE);
    if (site != null) {
      return site.equals("same-origin") || site.equals("none");
    }
    String host = headers.get(HttpHeaderNames.HOST, "");
    boolean isOwn =
        origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
    boolean isLoopback =
        local instanceof InetSocketAddress address && address.getAddress().isLoopbackAddress();
    return isOwn && (!isLoopback || FIXED_HOST.matcher(host).matches());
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
                    HttpHeaderNames.CONTENT_TYPE.toString(),
                    "idempotency-key",
                    "prefer",
                    "authorization")
                .exposeHeaders(HttpHeaderNames.RETRY_AFTER, HttpHeaderNames.WWW_AUTHENTICATE)
                .maxAge(REMEMBERED_SECONDS)
                .build()));
  }
}
