package dev.dedalus.operator.tls;

import dev.dedalus.admin.plan.PeerIdentity;
import dev.dedalus.crds.ClientTls;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import dev.dedalus.operator.build.ObjectLabels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The names of a protocol's Secrets, ConfigMaps and peer identities.
 *
 * @param plans the plans whose logical nodes need certificates
 */
record TlsNames(String namespace, String protocol, List<PlanContent> plans) {
  TlsNames {
    plans = List.copyOf(plans);
  }

  /** The Secret with the state and the CA's key. */
  String state() {
    return protocol + "-tls-ca";
  }

  /** The Secret with the certificate that routers present to clients. */
  String clients() {
    return protocol + "-tls-clients";
  }

  /** The ConfigMap with the CAs that clients trust. */
  String bundle() {
    return protocol + "-ca";
  }

  /** The Secret with the address and the credentials for clients. */
  String binding() {
    return protocol + "-app";
  }

  /** The name of the Service in every namespace. */
  String host() {
    return protocol + "." + namespace + ".svc";
  }

  /** The ConfigMap with the access file. */
  String access() {
    return protocol + "-access";
  }

  String domain() {
    return PeerIdentity.domain(protocol, namespace);
  }

  /** The Secret that the pods of an identity mount. */
  String secret(String identity) {
    return secret(protocol + "-tls", identity);
  }

  /** The Secret of an identity among those with a prefix. */
  static String secret(String prefix, String identity) {
    return prefix + "-" + identity.substring(0, identity.indexOf('.'));
  }

  /** The inverse of {@link #secret(String)}; empty for the name of any other Secret. */
  Optional<String> identityOfSecret(String secret) {
    String prefix = protocol + "-tls-";
    return Optional.of(secret)
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .filter(label -> label.matches("router|[a-z][-a-z0-9]*-[0-9]+"))
        .map(label -> label + "." + domain());
  }

  String audience(TlsSettings settings) {
    return Objects.requireNonNullElse(settings.audience(), "dedalus:" + namespace + "/" + protocol);
  }

  /** The identities of the routers and of each logical node. */
  List<String> identities() {
    return Stream.concat(Stream.of(PeerIdentity.ofRouters(domain())), nodes().values().stream())
        .toList();
  }

  /** Returns the identity of a pod with these labels; empty if it belongs to none of the plans. */
  Optional<String> identity(Map<String, String> labels) {
    return isRouter(labels)
        ? Optional.of(PeerIdentity.ofRouters(domain()))
        : Optional.ofNullable(
            nodes()
                .get(labels.get(ObjectLabels.COMPONENT) + "/" + labels.get(ObjectLabels.INSTANCE)));
  }

  static boolean isRouter(Map<String, String> labels) {
    return "router".equals(labels.get(ObjectLabels.ROLE));
  }

  /** The names under which clients reach the routers. */
  List<String> serviceNames(ClientTls tls) {
    String service = host();
    return Stream.concat(
            Stream.of(
                service,
                service + "." + tls.clusterDomain(),
                protocol + "." + namespace,
                protocol,
                "localhost",
                "127.0.0.1"),
            tls.extraNames().stream())
        .distinct()
        .toList();
  }

  private SortedMap<String, String> nodes() {
    SortedMap<String, String> nodes = new TreeMap<>();
    for (PlanContent plan : plans) {
      for (PlannedPart part : plan.components()) {
        for (int instance = 0; instance < part.instances(); instance++) {
          nodes.put(
              ObjectLabels.value(part.component()) + "/" + instance,
              PeerIdentity.ofNode(part.component(), instance, domain()));
        }
      }
    }
    return nodes;
  }
}
