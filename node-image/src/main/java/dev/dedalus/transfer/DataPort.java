package dev.dedalus.transfer;

import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.TlsNetwork;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.tls.PeerTls;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A node's access to direct transfers, which needs peer TLS. Each transfer keeps the certificate
 * that the node had at its start, so a renewal does not disturb it.
 *
 * @param addresses has the node's own host
 */
public record DataPort(String node, AddressBook addresses, Optional<PeerTls> tls)
    implements Supplier<Optional<DataNetwork>> {
  /** The system property for the port. Images set it to a known port, and the default is any. */
  private static final String PROPERTY = "dedalus.data.port";

  @Override
  public Optional<DataNetwork> get() {
    return tls.map(PeerTls::identity)
        .map(identity ->
            new TlsNetwork(
                TlsContexts.keyManager(identity),
                identity.certificate(),
                ListenAddress.INTERNAL.withPort(Integer.getInteger(PROPERTY, 0)),
                this::host));
  }

  private Optional<String> host() {
    return addresses.find(node).map(AddressBook.Address::host);
  }
}
