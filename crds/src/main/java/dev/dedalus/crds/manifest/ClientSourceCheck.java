package dev.dedalus.crds.manifest;

import dev.dedalus.crds.ClientSource;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@code spec.access.from} as the API server checks a NetworkPolicy. If the API server
 * rejected the routers' policy, the routers would run without one and admit every source.
 */
final class ClientSourceCheck {
  private static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
  private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final Pattern KEY =
      Pattern.compile("((?=[^/]{1,253}/)" + DNS_LABEL + "(\\." + DNS_LABEL + ")*/)?" + NAME);
  private static final Pattern VALUE = Pattern.compile("(" + NAME + ")?");
  private static final String NUMBER = "(?:0|[1-9][0-9]{0,2})";
  private static final Pattern CIDR =
      Pattern.compile(
          "("
              + NUMBER
              + "(?:\\."
              + NUMBER
              + "){3}|[0-9a-fA-F]{0,4}(?::[0-9a-fA-F]{0,4}){2,8})/("
              + NUMBER
              + ")");
  private static final String NAME_HELP =
      "at most 63 letters, digits, -, _ and ., with a letter or digit at each end";

  /** The addresses of {@code bits} bits that share their first {@code prefix} bits with one. */
  private record Range(BigInteger address, int bits, int prefix) {
    static Optional<Range> parse(String text) {
      Matcher cidr = CIDR.matcher(text);
      if (!cidr.matches()) {
        return Optional.empty();
      }
      byte[] address;
      try {
        address = InetAddress.ofLiteral(cidr.group(1)).getAddress();
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
      int bits = text.contains(":") ? 128 : 32;
      Range range = new Range(new BigInteger(1, address), bits, Integer.parseInt(cidr.group(2)));
      boolean isValid =
          address.length * Byte.SIZE == bits
              && range.prefix <= bits
              && range.network(range.address).equals(range.address);
      return isValid ? Optional.of(range) : Optional.empty();
    }

    private BigInteger network(BigInteger any) {
      return any.shiftRight(bits - prefix).shiftLeft(bits - prefix);
    }

    boolean strictlyContains(Range other) {
      return other.bits == bits && other.prefix > prefix && network(other.address).equals(address);
    }
  }

  private final Manifest manifest;
  private final List<ManifestProblem> problems = new ArrayList<>();

  private ClientSourceCheck(Manifest manifest) {
    this.manifest = manifest;
  }

  static List<ManifestProblem> of(Manifest manifest) {
    ClientSourceCheck check = new ClientSourceCheck(manifest);
    List<ClientSource> sources = manifest.protocol().spec().access().from();
    for (int i = 0; sources != null && i < sources.size(); i++) {
      check.source(sources.get(i), "spec.access.from[" + i + "]");
    }
    return check.problems;
  }

  private void source(ClientSource source, String path) {
    boolean hasSelector = source.podSelector() != null || source.namespaceSelector() != null;
    ClientSource.IpBlock block = source.ipBlock();
    if (block == null && !hasSelector) {
      reject(path, "selects nothing", "set podSelector, namespaceSelector or ipBlock");
    } else if (block != null && hasSelector) {
      reject(path, "has both ipBlock and a selector", "put ipBlock in an entry of its own");
    } else if (block != null) {
      block(block, path + ".ipBlock");
    }
    selector(source.podSelector(), path + ".podSelector");
    selector(source.namespaceSelector(), path + ".namespaceSelector");
  }

  private void selector(ClientSource.@Nullable Selector selector, String path) {
    if (selector == null) {
      return;
    }
    selector
        .matchLabels()
        .forEach((key, value) -> label(key, List.of(value), path + ".matchLabels"));
    for (int i = 0; i < selector.matchExpressions().size(); i++) {
      ClientSource.Requirement requirement = selector.matchExpressions().get(i);
      String at = path + ".matchExpressions[" + i + "]";
      label(requirement.key(), requirement.values(), at);
      boolean needsValues =
          switch (requirement.operator()) {
            case In, NotIn -> true;
            case Exists, DoesNotExist -> false;
          };
      if (needsValues == requirement.values().isEmpty()) {
        reject(
            at,
            needsValues ? "has no values" : "has values",
            "In and NotIn need at least one value, and Exists and DoesNotExist take none");
      }
    }
  }

  private void label(String key, List<String> values, String path) {
    if (!KEY.matcher(key).matches()) {
      reject(
          path,
          "has the invalid label key \"" + key + "\"",
          "after an optional prefix such as example.com/, a key has " + NAME_HELP);
    }
    for (String value : values) {
      if (!VALUE.matcher(value).matches()) {
        reject(path, "has the invalid label value \"" + value + "\"", "a value has " + NAME_HELP);
      }
    }
  }

  private void block(ClientSource.IpBlock block, String path) {
    Optional<Range> whole = range(block.cidr(), path + ".cidr");
    for (int i = 0; i < block.except().size(); i++) {
      String at = path + ".except[" + i + "]";
      Optional<Range> part = range(block.except().get(i), at);
      if (whole.isPresent() && part.isPresent() && !whole.get().strictlyContains(part.get())) {
        reject(at, "is not a part of " + block.cidr(), "give a smaller range within cidr");
      }
    }
  }

  private Optional<Range> range(String text, String path) {
    Optional<Range> range = Range.parse(text);
    if (range.isEmpty()) {
      reject(
          path,
          "is not a range in CIDR notation",
          "give the range's first address and its prefix length, such as 192.0.2.0/24");
    }
    return range;
  }

  private void reject(String path, String what, String help) {
    problems.add(manifest.problem(ManifestCode.NOT_ALLOWED, path, path + " " + what, help));
  }
}
