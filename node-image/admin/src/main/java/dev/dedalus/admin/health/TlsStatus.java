package dev.dedalus.admin.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.value.Sha256;
import java.net.InetSocketAddress;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The TLS configuration that is in force in a process, as its health port reports it.
 *
 * @param peers the peer port, or empty if it has no TLS
 * @param clients a router's client port, or empty if it has neither TLS nor access rules
 */
public record TlsStatus(Optional<Peers> peers, Optional<Clients> clients) {
  /** The path on the health port. */
  public static final String PATH = "/tls";

  /** The status of a process without TLS. */
  public static final TlsStatus OFF = new TlsStatus(Optional.empty(), Optional.empty());

  /**
   * A certificate.
   *
   * @param fingerprint the SHA-256 digest of its DER encoding, in lower-case hexadecimal
   */
  public record Certificate(String fingerprint, Instant notAfter) {
    /** Summarizes a certificate. */
    public static Certificate of(X509Certificate certificate) {
      try {
        return new Certificate(
            HexFormat.of().formatHex(Sha256.of(certificate.getEncoded())),
            certificate.getNotAfter().toInstant());
      } catch (CertificateEncodingException invalid) {
        throw new IllegalArgumentException("the certificate has no DER encoding", invalid);
      }
    }

    private static Certificate parse(JsonNode json) {
      return new Certificate(
          json.required("fingerprint").asText(), Instant.parse(json.required("notAfter").asText()));
    }

    private void write(ObjectNode json) {
      json.put("fingerprint", fingerprint).put("notAfter", notAfter.toString());
    }
  }

  /**
   * The peer port.
   *
   * @param plaintextConnections the open connections without TLS, incoming and outgoing
   * @param error why the files on disk are not in force
   */
  public record Peers(
      PeerTlsMode mode,
      Certificate certificate,
      List<Certificate> authorities,
      int plaintextConnections,
      Optional<String> error) {
    public Peers {
      authorities = List.copyOf(authorities);
    }

    private static Peers parse(JsonNode json) {
      return new Peers(
          PeerTlsMode.of(json.required("mode").asText())
              .orElseThrow(() -> new IllegalArgumentException("unknown mode")),
          Certificate.parse(json.required("certificate")),
          parseAuthorities(json),
          json.required("plaintextConnections").asInt(),
          field(json, "error").map(JsonNode::asText));
    }

    private void write(ObjectNode json) {
      json.put("mode", mode.text());
      certificate.write(json.putObject("certificate"));
      writeAuthorities(json, authorities);
      json.put("plaintextConnections", plaintextConnections);
      error.ifPresent(text -> json.put("error", text));
    }
  }

  /**
   * A router's client port.
   *
   * @param authorities the CAs of client certificates
   * @param accessHash the SHA-256 digest of the access file in force, in hexadecimal
   * @param anonymous whether that file admits clients without credentials
   * @param error why the files on disk are not in force
   */
  public record Clients(
      Optional<Certificate> certificate,
      List<Certificate> authorities,
      Optional<String> accessHash,
      boolean anonymous,
      Optional<String> error) {
    public Clients {
      authorities = List.copyOf(authorities);
    }

    private static Clients parse(JsonNode json) {
      return new Clients(
          field(json, "certificate").map(Certificate::parse),
          parseAuthorities(json),
          field(json, "accessHash").map(JsonNode::asText),
          json.path("anonymous").booleanValue(),
          field(json, "error").map(JsonNode::asText));
    }

    private void write(ObjectNode json) {
      certificate.ifPresent(own -> own.write(json.putObject("certificate")));
      writeAuthorities(json, authorities);
      accessHash.ifPresent(hash -> json.put("accessHash", hash));
      if (anonymous) {
        json.put("anonymous", true);
      }
      error.ifPresent(text -> json.put("error", text));
    }
  }

  /** The outcome of asking a process. */
  public sealed interface Answer {}

  /** The process has reported its status. */
  public record Reported(TlsStatus status) implements Answer {}

  /** The process has not answered in time, or its answer is not a valid status. */
  public record Silent() implements Answer {}

  /** Asks a process at its health port. */
  public static Answer ask(InetSocketAddress address, int millisMax) {
    List<HealthResponse> responses = HealthResponse.get(address, millisMax, PATH);
    if (responses.isEmpty()) {
      return new Silent();
    }
    HealthResponse response = responses.getFirst();
    return response.ok()
        ? parse(response.body()).<Answer>map(Reported::new).orElseGet(Silent::new)
        : new Silent();
  }

  /** Parses the body of a response. Returns empty if the text is not a valid status. */
  public static Optional<TlsStatus> parse(String body) {
    try {
      return Optional.of(Json.MAPPER.readTree(body))
          .filter(JsonNode::isObject)
          .map(json ->
              new TlsStatus(
                  field(json, "peers").map(Peers::parse),
                  field(json, "clients").map(Clients::parse)));
    } catch (JsonProcessingException | IllegalArgumentException | DateTimeException invalid) {
      return Optional.empty();
    }
  }

  /** The body of the response. */
  public String toJson() {
    ObjectNode json = Json.MAPPER.createObjectNode();
    peers.ifPresent(port -> port.write(json.putObject("peers")));
    clients.ifPresent(port -> port.write(json.putObject("clients")));
    return json.toString();
  }

  private static Optional<JsonNode> field(JsonNode json, String name) {
    return Optional.ofNullable(json.get(name));
  }

  private static List<Certificate> parseAuthorities(JsonNode json) {
    return json.required("authorities").valueStream().map(Certificate::parse).toList();
  }

  private static void writeAuthorities(ObjectNode json, List<Certificate> authorities) {
    ArrayNode array = json.putArray("authorities");
    authorities.forEach(authority -> authority.write(array.addObject()));
  }
}
