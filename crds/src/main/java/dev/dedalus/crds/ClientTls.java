package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS on the routers' client port. */
public record ClientTls(
    @JsonPropertyDescription(
            "Your own Secret with the routers' certificate, under the keys `tls.crt` and"
                + " `tls.key`. If omitted, the protocol's CA issues the certificate, and the"
                + " operator publishes the CA in the binding and in the ConfigMap `NAME-ca`.")
        @Nullable
        @Pattern(ClientTls.DNS_NAME)
        String secretName,
    @JsonPropertyDescription(
            "Further DNS names or IP addresses for the certificate that the operator issues, such"
                + " as those of a load balancer. The certificate always has the names of the"
                + " Service, and `localhost` for port forwarding.")
        @Size(max = 32)
        List<@Size(max = 253) String> extraNames,
    @JsonPropertyDescription(
            "The cluster's DNS domain, for the name `NAME.NAMESPACE.svc.DOMAIN` in the"
                + " certificate that the operator issues.")
        @Default(ClientTls.CLUSTER_DOMAIN)
        @Pattern(ClientTls.DNS_NAME)
        String clusterDomain,
    @JsonPropertyDescription(
            "How long the binding and the ConfigMap `NAME-ca` contain a new CA before that CA signs"
                + " certificates. Clients must reload their copy within this time. The operator"
                + " shortens the period if the old CA would expire first.")
        @Default(ClientTls.CA_NOTICE)
        @Pattern(Tls.DURATION)
        String caNotice,
    @JsonPropertyDescription(
            "The CAs that sign client certificates. The `certificateNames` of"
                + " `spec.access.rules` require this field.")
        @Nullable ClientCa clientCa) {
  /** The pattern of a DNS name in lower case, which is also that of an object's name. */
  public static final String DNS_NAME =
      "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*";

  static final String CLUSTER_DOMAIN = "cluster.local";
  static final String CA_NOTICE = "30d";

  /** The settings of a spec without {@code access.tls}. */
  static final ClientTls DEFAULT = new ClientTls(null, List.of(), CLUSTER_DOMAIN, CA_NOTICE, null);

  public ClientTls {
    extraNames = List.copyOf(extraNames);
  }

  /** An entry of a ConfigMap with CA certificates in PEM format. */
  public record ClientCa(
      @JsonPropertyDescription("The name of a ConfigMap in the protocol's namespace.")
          @Required
          @Pattern(ClientTls.DNS_NAME)
          String configMapName,
      @JsonPropertyDescription("The key that holds the CA certificates, in PEM format.")
          @Default("ca.crt")
          @Pattern("[-._a-zA-Z0-9]{1,253}")
          String key) {}
}
