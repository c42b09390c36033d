package dev.dedalus.admin.access;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.value.Sha256;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The content of an access file. The constructors and {@link #parse} throw {@link
 * IllegalArgumentException} with a message for users.
 *
 * @param tokens how to verify ServiceAccount tokens; if empty, routers reject them
 * @param tokenHashes the {@link #hash} of each token of a binding, which allows every request
 * @param rules the permissions, which add up; an empty list denies every caller
 * @param anonymous whether every client may send every request, whatever credentials it has
 * @param plaintext whether a port with TLS also serves clients without it
 */
public record AccessFile(
    Optional<Tokens> tokens,
    List<String> tokenHashes,
    List<Rule> rules,
    boolean anonymous,
    boolean plaintext) {
  /** The environment variable that holds the path of a router's access file. */
  public static final String VARIABLE = "DEDALUS_ACCESS_FILE";

  /** Stands for all requests, or for all ServiceAccounts of a namespace. */
  public static final String ALL = "*";

  /**
   * The issuer of ServiceAccount tokens.
   *
   * @param issuer the required {@code iss} claim
   * @param audience a required member of the {@code aud} claim
   * @param jwks the issuer's public keys, as the JSON text of a JWK Set (RFC 7517)
   */
  public record Tokens(String issuer, String audience, String jwks) {
    public Tokens {
      require(!issuer.isBlank(), "tokens.issuer must be a non-empty string");
      require(!audience.isBlank(), "tokens.audience must be a non-empty string");
      JsonNode set = tree(jwks, "tokens.jwks");
      require(
          set.path("keys").isArray() && !set.path("keys").isEmpty(),
          "tokens.jwks must be a JWK Set with at least one key");
      jwks = set.toString();
    }
  }

  /**
   * Allows some callers to send some requests.
   *
   * @param serviceAccounts each is {@code NAMESPACE/NAME}, where the name may be {@link #ALL}
   * @param certificateNames the exact names of client certificates
   * @param requests request names, or {@link #ALL}
   */
  public record Rule(
      List<String> serviceAccounts, List<String> certificateNames, List<String> requests) {
    private static final Pattern ACCOUNT = Pattern.compile("[a-z0-9-]+/([a-z0-9.-]+|\\*)");

    public Rule {
      serviceAccounts = List.copyOf(serviceAccounts);
      certificateNames = List.copyOf(certificateNames);
      requests = List.copyOf(requests);
      require(
          !serviceAccounts.isEmpty() || !certificateNames.isEmpty(),
          "a rule names no caller; add serviceAccounts or certificateNames");
      require(!requests.isEmpty(), "a rule names no request; list requests, or \"*\" for all");
      for (String account : serviceAccounts) {
        require(
            ACCOUNT.matcher(account).matches(),
            "\"" + account + "\" is not a ServiceAccount; write NAMESPACE/NAME or NAMESPACE/*");
      }
      for (String name : certificateNames) {
        require(
            !name.isBlank() && !name.contains(ALL),
            "\"" + name + "\" is not a certificate name; write the exact name, without wildcards");
      }
    }
  }

  public AccessFile {
    tokenHashes = List.copyOf(tokenHashes);
    rules = List.copyOf(rules);
    require(
        tokenHashes.stream().allMatch(hash -> hash.matches("[0-9a-f]{64}")),
        "tokenHashes must be SHA-256 hashes, each as 64 lowercase hexadecimal digits");
    require(!anonymous || rules.isEmpty(), "anonymous admits every caller, so rules must be empty");
  }

  /** Creates a file with rules only. */
  public AccessFile(Optional<Tokens> tokens, List<Rule> rules) {
    this(tokens, List.of(), rules, false, false);
  }

  /** Returns the file that admits only the token of a binding. */
  public static AccessFile ofToken(String token) {
    return new AccessFile(Optional.empty(), List.of(hash(token)), List.of(), false, false);
  }

  /** Parses a file's text. Unknown members are errors, because they may be meant to restrict. */
  public static AccessFile parse(String text) {
    JsonNode root =
        object(
            tree(text, "the file"),
            "the file",
            "tokens",
            "tokenHashes",
            "rules",
            "anonymous",
            "plaintext");
    require(root.path("rules").isArray(), "rules must be a list; an empty list denies all callers");
    List<Rule> rules = new ArrayList<>();
    for (JsonNode rule : root.path("rules")) {
      object(rule, "a rule", "serviceAccounts", "certificateNames", "requests");
      rules.add(
          new Rule(
              strings(rule, "serviceAccounts"),
              strings(rule, "certificateNames"),
              strings(rule, "requests")));
    }
    return new AccessFile(
        Optional.ofNullable(root.get("tokens")).map(AccessFile::tokens),
        strings(root, "tokenHashes"),
        rules,
        flag(root, "anonymous"),
        flag(root, "plaintext"));
  }

  /** Returns SHA-256 of a token, or of the file that a router reports as in force, in hex. */
  public static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text));
  }

  /** Returns the request names in the rules that are not among a program's requests. */
  public List<String> unknownRequests(Collection<String> known) {
    return rules.stream()
        .flatMap(rule -> rule.requests().stream())
        .filter(name -> !name.equals(ALL) && !known.contains(name))
        .distinct()
        .toList();
  }

  /** Returns the file's text. */
  public String toJson() {
    ObjectNode root = Json.STRICT.createObjectNode();
    tokens.ifPresent(given ->
        root.putObject("tokens")
            .put("issuer", given.issuer())
            .put("audience", given.audience())
            .set("jwks", tree(given.jwks(), "tokens.jwks")));
    tokenHashes.forEach(hash -> root.withArrayProperty("tokenHashes").add(hash));
    if (anonymous) {
      root.put("anonymous", true);
    }
    if (plaintext) {
      root.put("plaintext", true);
    }
    ArrayNode list = root.putArray("rules");
    for (Rule rule : rules) {
      ObjectNode entry = list.addObject();
      rule.serviceAccounts().forEach(entry.putArray("serviceAccounts")::add);
      rule.certificateNames().forEach(entry.putArray("certificateNames")::add);
      rule.requests().forEach(entry.putArray("requests")::add);
    }
    return root.toString();
  }

  private static Tokens tokens(JsonNode json) {
    object(json, "tokens", "issuer", "audience", "jwks");
    return new Tokens(
        Optional.ofNullable(json.path("issuer").textValue()).orElse(""),
        Optional.ofNullable(json.path("audience").textValue()).orElse(""),
        json.path("jwks").toString());
  }

  private static JsonNode object(JsonNode json, String what, String... members) {
    require(json.isObject(), what + " must be a JSON object");
    for (var member : json.properties()) {
      require(
          List.of(members).contains(member.getKey()),
          "%s has the unknown member \"%s\"; expected %s"
              .formatted(what, member.getKey(), String.join(", ", members)));
    }
    return json;
  }

  private static List<String> strings(JsonNode rule, String member) {
    JsonNode list = rule.path(member);
    require(
        list.isMissingNode()
            || (list.isArray() && list.valueStream().allMatch(JsonNode::isTextual)),
        member + " must be a list of strings");
    return list.valueStream().map(JsonNode::textValue).toList();
  }

  private static boolean flag(JsonNode root, String member) {
    JsonNode value = root.path(member);
    require(value.isMissingNode() || value.isBoolean(), member + " must be true or false");
    return value.booleanValue();
  }

  private static JsonNode tree(String text, String what) {
    try {
      return Json.STRICT.readTree(text);
    } catch (JsonProcessingException e) {
      // The parser's message quotes the input, which may be a token or a key given by mistake.
      JsonLocation at = e.getLocation();
      throw new IllegalArgumentException(
          what
              + " is not valid JSON, or repeats a member"
              + (at == null ? "" : " (line " + at.getLineNr() + ")"));
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
