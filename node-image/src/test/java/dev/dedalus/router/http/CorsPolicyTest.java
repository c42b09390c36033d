package dev.dedalus.router.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests of browsers a router executes. */
class CorsPolicyTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # allowed, Origin, Sec-Fetch-Site, Host, local address, permitted
          , , , kv:8080, 10.0.0.1, true
          , , , kv.example, 127.0.0.1, true
          , https://a.example, cross-site, kv.example, 10.0.0.1, false
          , https://a.example, , kv.example, 10.0.0.1, false
          , null, , kv.example, 10.0.0.1, false
          https://a.example, https://a.example, cross-site, kv.example, 10.0.0.1, true
          https://a.example, http://a.example, cross-site, kv.example, 10.0.0.1, false
          https://a.example, https://a.example.org, , kv.example, 10.0.0.1, false
          *, null, cross-site, kv.example, 10.0.0.1, true
          # Behind a reverse proxy, which may have replaced the Host header.
          , https://a.example, same-origin, kv:8080, 10.0.0.1, true
          , http://a.example, , a.example, 10.0.0.1, true
          , http://a.example, cross-site, a.example, 10.0.0.1, false
          # Another port is another origin.
          , http://localhost:3000, same-site, localhost:8080, 127.0.0.1, false
          , http://localhost:3000, , localhost:8080, 127.0.0.1, false
          , http://localhost:3000, , localhost:3000, 127.0.0.1, true
          , http://[::1]:3000, , [::1]:3000, ::1, true
          # DNS rebinding.
          , http://a.example:8080, , a.example:8080, 127.0.0.1, false
          , http://localhost.example, , localhost.example, 127.0.0.1, false
          """)
  void permitsListedOriginsAndItsOwn(
      @Nullable String allowed,
      @Nullable String origin,
      @Nullable String site,
      String host,
      String local,
      boolean permitted) {
    HttpHeaders headers = new DefaultHttpHeaders().set("Host", host);
    if (origin != null) {
      headers.set("Origin", origin);
    }
    if (site != null) {
      headers.set("Sec-Fetch-Site", site);
    }
    CorsPolicy policy = allowed == null ? CorsPolicy.NONE : CorsPolicy.parse(allowed);
    assertEquals(
        permitted,
        policy.permits(headers, new InetSocketAddress(InetAddress.ofLiteral(local), 8080)));
  }
}
