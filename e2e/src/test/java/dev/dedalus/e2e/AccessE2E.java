package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.testcluster.NeedsCluster;
import dev.dedalus.testcluster.TestCluster;
import dev.dedalus.testcluster.TestClusterException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The closed sample, with real ServiceAccount tokens, NetworkPolicies and packets. */
@Tag("slow-cluster-security")
@NeedsCluster(nodes = 3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessE2E {
  private static final String NAMESPACE = "access";
  private static final String SHOP = "shop";
  private static final String NAME = "kv-secure";
  private static final String ROUTER = NAME + "-router-0";
  private static final String AUDIENCE = "dedalus:" + NAMESPACE + "/" + NAME;
  private static final String SECRET_VALUE = "a-value-that-must-not-be-on-the-wire";
  private static final String PUT = "{\"key\":\"k\",\"value\":\"" + SECRET_VALUE + "\"}";
  private static final String GET = "{\"key\":\"k\"}";
  private static final int PEER_PORT = 7400;
  private static final int CLIENT_PORT = 8080;

  private TestCluster cluster;
  private KeyValues store;
  private SecuredProtocol protocol;
  private Path folder;

  @BeforeAll
  void start(TestCluster given, @TempDir Path temporary) throws Exception {
    cluster = given;
    folder = temporary;
    store = new KeyValues(cluster, NAMESPACE);
    protocol = new SecuredProtocol(store, NAME);
    new Charts(cluster).prepare(NAMESPACE);
    Namespaces.create(cluster, SHOP);
    for (String account : List.of("web", "reports", "unlisted")) {
      createCaller(SHOP, account);
    }
    createCaller(NAMESPACE, "outsider");
    Path sample = Repository.ROOT.resolve("crds/samples/" + NAME + ".yaml");
    store.kubectl("apply", "--filename", sample.toString());
    store.awaitReady(NAME);
    protocol.awaitTlsReason("MutualTls");
    var _ = protocol.copyBundle(folder.resolve("ca.crt"));
  }

  @AfterAll
  void deleteAll() {
    Namespaces.delete(cluster, SHOP);
    Namespaces.delete(cluster, NAMESPACE);
  }

  @Test
  void eachCallerMaySendOnlyItsRequests() throws Exception {
    assertTrue(send("put", PUT, token("web")).endsWith(" 200"));
    for (String reader : List.of("web", "reports")) {
      String answer = send("get", GET, token(reader));
      assertTrue(answer.contains(SECRET_VALUE) && answer.endsWith(" 200"), answer);
    }
    assertRejected(403, send("put", "{\"key\":\"k\",\"value\":\"other\"}", token("reports")));
    assertRejected(403, send("get", GET, token("unlisted")));
    assertRejected(401, send("get", GET, ""));
    String forTheApiServer = cluster.kubectl("--namespace=" + SHOP, "create", "token", "web");
    assertRejected(401, send("get", GET, forTheApiServer.strip()));
    assertTrue(send("get", GET, token("web")).contains(SECRET_VALUE));
  }

  @Test
  void aPodOutsideOfFromCannotConnect() {
    String router = protocol.address(ROUTER);
    connect(SHOP, "unlisted", router);
    assertThrows(TestClusterException.class, () -> connect(NAMESPACE, "outsider", router));
  }

  @Test
  void strictClientsAcceptTheCertificate() throws Exception {
    String bundle = folder.resolve("ca.crt").toString();
    String address = protocol.address(ROUTER);
    List<String> python = protocol.besidePod(ROUTER);
    python.addAll(
        List.of(
            "python3",
            "-c",
            """
            import socket, ssl, sys
            context = ssl.create_default_context(cafile=sys.argv[1])
            context.verify_flags |= ssl.VERIFY_X509_STRICT
            connection = socket.create_connection((sys.argv[2], 8080))
            print(context.wrap_socket(connection, server_hostname=sys.argv[3]).version())
            """,
            bundle,
            address,
            protocol.host() + ".cluster.local"));
    assertEquals("TLSv1.3", Plugin.run(python).strip());

    List<String> openssl = protocol.besidePod(ROUTER);
    openssl.addAll(List.of("openssl", "s_client", "-connect", address + ":" + CLIENT_PORT));
    openssl.addAll(List.of("-CAfile", bundle, "-x509_strict", "-verify_return_error"));
    openssl.addAll(List.of("-verify_hostname", protocol.host()));
    String output = new String(exchange(openssl, new byte[0]), StandardCharsets.ISO_8859_1);
    assertTrue(output.contains("Verification: OK"), output);
  }

  /** Both HELLOs name a wrong plan, so that neither can change anything. */
  @Test
  void theCertificateOfARouterCannotSpeakAsAnAcceptor() throws Exception {
    int anotherPlan = 1;
    int wrongName = 2;
    assertEquals(anotherPlan, refusalOfHelloFrom("router-0"));
    assertEquals(wrongName, refusalOfHelloFrom("acceptor-1-0"));
  }

  @Test
  void noPacketShowsAStoredValue() throws Exception {
    String token = token("web");
    try (PacketCapture peers = PacketCapture.start(cluster, PEER_PORT, SECRET_VALUE);
        PacketCapture clients = PacketCapture.start(cluster, CLIENT_PORT, SECRET_VALUE)) {
      for (int i = 0; i < 10; i++) {
        assertTrue(send("put", PUT, token).endsWith(" 200"));
        assertTrue(send("get", GET, token).contains(SECRET_VALUE));
      }
      for (PacketCapture.Counts counts : List.of(peers.stop(), clients.stop())) {
        assertTrue(counts.packets() >= 20, counts::toString);
        assertEquals(0, counts.matches());
      }
    }
  }

  /** Shows that the capture of the test above would find the value. */
  @Test
  void withoutTlsThePacketsShowIt() throws Exception {
    store.run("plain", "program: {library: kv}\n  tls: {peers: Disabled}");
    try (PortForward router = PortForward.open(cluster, NAMESPACE, "plain", CLIENT_PORT);
        PacketCapture peers = PacketCapture.start(cluster, PEER_PORT, SECRET_VALUE)) {
      for (int i = 0; i < 10; i++) {
        var _ = router.postFields("/v1/requests/put", PUT);
      }
      assertTrue(peers.stop().matches() > 0);
    } finally {
      store.kubectl("delete", "ded/plain");
    }
  }

  private void createCaller(String namespace, String account) throws IOException {
    String scope = "--namespace=" + namespace;
    cluster.kubectl(scope, "create", "serviceaccount", account);
    Path manifest = folder.resolve(account + ".yaml");
    Files.writeString(manifest, callerPod(namespace, account));
    cluster.kubectl("apply", "--filename", manifest.toString());
    cluster.kubectl(scope, "wait", "--for=condition=Ready", "pod/" + account, "--timeout=120s");
  }

  /** A pod with the projected token that docs/operate/tls.md shows. */
  private static String callerPod(String namespace, String account) {
    return """
    apiVersion: v1
    kind: Pod
    metadata: {name: %s, namespace: %s}
    spec:
      serviceAccountName: %1$s
      terminationGracePeriodSeconds: 0
      containers:
        - name: caller
          image: testcluster.local/busybox:1
          command: [sleep, "3600"]
          volumeMounts: [{name: token, mountPath: /dedalus}]
      volumes:
        - name: token
          projected:
            sources: [{serviceAccountToken: {audience: "%3$s", path: token}}]
    """
        .formatted(account, namespace, AUDIENCE);
  }

  private String token(String account) {
    return cluster.kubectl("--namespace=" + SHOP, "exec", account, "--", "cat", "/dedalus/token");
  }

  private void connect(String namespace, String pod, String address) {
    cluster.kubectl(
        "--namespace=" + namespace,
        "exec",
        pod,
        "--",
        "nc",
        "-w",
        "3",
        address,
        "8080",
        "-e",
        "true");
  }

  /** Returns the body and the status. The callers' image has no curl, so it runs on a node. */
  private String send(String request, String fields, String token) throws Exception {
    Path headers = folder.resolve("headers");
    Files.writeString(
        headers,
        "Content-Type: application/json\n"
            + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\n"));
    List<String> curl = protocol.besidePod(ROUTER);
    curl.addAll(List.of("curl", "--silent", "--show-error", "--noproxy", "*", "--max-time", "30"));
    curl.addAll(List.of("--cacert", folder.resolve("ca.crt").toString()));
    curl.addAll(List.of("--connect-to", "::" + protocol.address(ROUTER) + ":" + CLIENT_PORT));
    curl.addAll(
        List.of("--header", "@" + headers, "--data", fields, "--write-out", " %{http_code}"));
    curl.add("https://" + protocol.host() + ":" + CLIENT_PORT + "/v1/requests/" + request);
    return Plugin.run(curl);
  }

  private static void assertRejected(int status, String answer) {
    assertTrue(answer.endsWith(" " + status) && !answer.contains(SECRET_VALUE), answer);
  }

  /** Greets an acceptor with the routers' certificate, and returns the reason of its REFUSE. */
  private int refusalOfHelloFrom(String sender) throws Exception {
    for (String key : List.of("tls.crt", "tls.key")) {
      Files.writeString(folder.resolve(key), protocol.secretEntry(NAME + "-tls-router", key));
    }
    String acceptor = NAME + "-acceptor-0-0";
    List<String> openssl = protocol.besidePod(acceptor);
    openssl.addAll(List.of("openssl", "s_client", "-quiet"));
    openssl.addAll(List.of("-connect", protocol.address(acceptor) + ":" + PEER_PORT));
    openssl.addAll(List.of("-cert", folder.resolve("tls.crt").toString()));
    openssl.addAll(List.of("-key", folder.resolve("tls.key").toString()));
    ByteBuffer frame =
        ByteBuffer.wrap(exchange(openssl, hello(sender))).order(ByteOrder.LITTLE_ENDIAN);
    assertEquals(3, frame.get(5), "the frame type REFUSE");
    return frame.getShort(16);
  }

  /** A HELLO as docs/internals/peer-protocol.md specifies it. */
  private static byte[] hello(String sender) {
    ByteBuffer frame = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
    frame.put(new byte[] {'D', 'E', 'D', 'L', 1, 1, 0, 0}).position(16);
    for (String text : List.of("another-plan", sender, "acceptor-0-0")) {
      frame.putShort((short) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }
    frame.putLong(1).putLong(1).putLong(Long.MIN_VALUE).putLong(Long.MIN_VALUE).putLong(1);
    int bodyLength = frame.position() - 16;
    frame.putInt(8, bodyLength);
    CRC32C checksum = new CRC32C();
    checksum.update(frame.array(), 0, 12);
    checksum.update(frame.array(), 16, bodyLength);
    frame.putInt(12, (int) checksum.getValue());
    return Arrays.copyOf(frame.array(), frame.position());
  }

  private static byte[] exchange(List<String> words, byte[] input) throws IOException {
    Process process =
        new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (OutputStream stream = process.getOutputStream()) {
      stream.write(input);
    }
    return process.getInputStream().readAllBytes();
  }
}
