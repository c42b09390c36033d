package dev.dedalus.e2e;

import dev.dedalus.load.Transport;
import dev.dedalus.testcluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends anonymous requests in plaintext, until it gets a binding. */
final class SwitchingTransport implements Transport {
  private static final List<String> TIMEOUTS =
      List.of("--connect-timeout", "2", "--max-time", "35");

  private final TestCluster cluster;
  private final Transport anonymous;
  private volatile @Nullable Transport bound;

  SwitchingTransport(TestCluster cluster) {
    this.cluster = cluster;
    this.anonymous = new CurlTransport(cluster, 1, TIMEOUTS);
  }

  void use(Map<String, String> binding, Path folder) throws IOException {
    Path authorities =
        Files.writeString(folder.resolve("ca.crt"), Objects.requireNonNull(binding.get("ca.crt")));
    List<String> options = new ArrayList<>(TIMEOUTS);
    options.addAll(List.of("--cacert", authorities.toString()));
    options.addAll(List.of("--header", "Authorization: Bearer " + binding.get("token")));
    bound = new CurlTransport(cluster, 1, options);
  }

  @Override
  public Attempt post(String url, Map<String, String> headers, String body) throws Exception {
    Transport secured = bound;
    return secured == null
        ? anonymous.post(url, headers, body)
        : secured.post(url.replace("http:", "https:"), headers, body);
  }

  @Override
  public void close() {
    anonymous.close();
    Transport secured = bound;
    if (secured != null) {
      secured.close();
    }
  }
}
