package dev.dedalus.e2e;

import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TrustBundle;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** {@code kubectl port-forward} to a Service or a pod, and requests through it. */
final class PortForward implements AutoCloseable {
  private static final Pattern FORWARDING =
      Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d+).*");

  private final Process kubectl;
  private final URI address;

  /** The entries of the binding that requests use; empty for anonymous requests. */
  private final Map<String, String> binding;

  private PortForward(Process kubectl, URI address, Map<String, String> binding) {
    this.binding = binding;
    this.kubectl = kubectl;
    this.address = address;
  }

  /**
   * Forwards to a Service. If that belongs to a protocol with a token, requests use its binding.
   */
  static PortForward open(TestCluster cluster, String namespace, String service, int port)
      throws IOException {
    KeyValues store = new KeyValues(cluster, namespace);
    String required =
        store.kubectl(
            "get",
            "ded/" + service,
            "--ignore-not-found",
            "--output=jsonpath={.status.tls.authentication}");
    Map<String, String> binding =
        required.equals("Token") ? new SecuredProtocol(store, service).binding() : Map.of();
    return forward(cluster, namespace, "service/" + service, port, binding);
  }

  /** Forwards to an object such as {@code pod/NAME}. */
  static PortForward toObject(TestCluster cluster, String namespace, String object, int port)
      throws IOException {
    return forward(cluster, namespace, object, port, Map.of());
  }

  private static PortForward forward(
      TestCluster cluster, String namespace, String object, int port, Map<String, String> binding)
      throws IOException {
    List<String> words = new ArrayList<>(cluster.kubectlCommand());
    words.addAll(List.of("--namespace", namespace, "port-forward", object, ":" + port));
    Process kubectl = new ProcessBuilder(words).redirectErrorStream(true).start();
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(kubectl.getInputStream(), StandardCharsets.UTF_8));
    StringBuilder seen = new StringBuilder();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher matcher = FORWARDING.matcher(line);
      if (matcher.matches()) {
        String scheme = binding.isEmpty() ? "http" : "https";
        return new PortForward(
            kubectl, URI.create(scheme + "://127.0.0.1:" + matcher.group(1)), binding);
      }
      seen.append(line).append('\n');
    }
    throw new IOException("kubectl port-forward ended:\n" + seen);
  }

  /** Returns the local end as a URL without a path. */
  String address() {
    return address.toString();
  }

  /** Sends a text and returns the body of the answer, whose status must be 200. */
  String post(String path, String body) throws IOException, InterruptedException {
    return post(path, "text/plain", body);
  }

  /** Sends the fields of a request, as a JSON object, and returns the body of the answer. */
  String postFields(String path, String fields) throws IOException, InterruptedException {
    return post(path, "application/json", fields);
  }

  private String post(String path, String type, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address.resolve(path))
            .header("Content-Type", type)
            .timeout(Duration.ofSeconds(90))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    HttpClient.Builder settings = HttpClient.newBuilder();
    if (!binding.isEmpty()) {
      request.header("Authorization", "Bearer " + binding.get("token"));
      settings.sslContext(trust(Objects.requireNonNull(binding.get("ca.crt"))));
    }
    try (HttpClient client = settings.build()) {
      HttpResponse<String> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException(response.statusCode() + " " + response.body());
      }
      return response.body();
    }
  }

  private static SSLContext trust(String authorities) throws IOException {
    Path file = Files.writeString(Files.createTempFile("ca", ".crt"), authorities);
    try {
      TrustBundle bundle = TrustBundle.parse(FileContent.read(file), InstantSource.system());
      return TlsContexts.create(Optional.empty(), Optional.of(bundle));
    } finally {
      Files.delete(file);
    }
  }

  @Override
  public void close() {
    kubectl.destroy();
  }
}
