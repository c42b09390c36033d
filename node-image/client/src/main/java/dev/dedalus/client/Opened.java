package dev.dedalus.client;

import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.value.Value.ClientValue;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The router's response to {@link Open}. The body contains the session (16 bytes), the payload
 * limit (4 bytes), the catalogue's length (4 bytes), and the catalogue as JSON in UTF-8.
 *
 * @param payloadBytesMax the maximum encoded size of one request's fields
 * @param forbidden the requests that the caller may not send at present
 * @param offersRetire whether the router understands {@link Retire}
 * @param offersRelease whether it understands {@link Release}
 * @param details those of each request and reply that has any, by name
 * @param deployment the identity of the deployment, if the router states one
 */
public record Opened(
    ClientValue session,
    int payloadBytesMax,
    Catalogue catalogue,
    List<String> forbidden,
    boolean offersRetire,
    boolean offersRelease,
    Map<String, FieldDetails> details,
    Optional<String> deployment) {
  public Opened {
    forbidden = List.copyOf(forbidden);
    details = Map.copyOf(details);
  }

  /** Creates a response without {@link Release}, {@link FieldDetails} and a deployment. */
  public Opened(
      ClientValue session,
      int payloadBytesMax,
      Catalogue catalogue,
      List<String> forbidden,
      boolean offersRetire) {
    this(
        session,
        payloadBytesMax,
        catalogue,
        forbidden,
        offersRetire,
        false,
        Map.of(),
        Optional.empty());
  }

  /** Creates the response of a router that does not offer {@link Retire}. */
  public Opened(
      ClientValue session, int payloadBytesMax, Catalogue catalogue, List<String> forbidden) {
    this(session, payloadBytesMax, catalogue, forbidden, false);
  }

  /** Creates the response for a caller that may send every request. */
  public Opened(ClientValue session, int payloadBytesMax, Catalogue catalogue) {
    this(session, payloadBytesMax, catalogue, List.of());
  }

  /** Appends the frame. */
  public void write(ByteBuf out) {
    byte[] json = CatalogueJson.write(this).getBytes(StandardCharsets.UTF_8);
    int start = FrameLayout.begin(out, FrameType.OPENED);
    out.writeLong(session.high());
    out.writeLong(session.low());
    out.writeIntLE(payloadBytesMax);
    out.writeIntLE(json.length);
    out.writeBytes(json);
    FrameLayout.end(out, start);
  }

  /** Reads the frame's body; does not release it. */
  public static Opened read(Frame frame) throws MalformedFrameException {
    return frame.read(in -> {
      ClientValue session = new ClientValue(in.readLong(), in.readLong());
      int payloadBytesMax = in.readIntLE();
      int length = in.readIntLE();
      if (length < 0 || length > in.readableBytes()) {
        throw new MalformedFrameException("invalid catalogue length of " + length + " bytes");
      }
      String json = in.readCharSequence(length, StandardCharsets.UTF_8).toString();
      try {
        return new Opened(
            session,
            payloadBytesMax,
            CatalogueJson.read(json),
            CatalogueJson.forbidden(json),
            CatalogueJson.offers(json, "retire"),
            CatalogueJson.offers(json, "release"),
            CatalogueJson.details(json),
            CatalogueJson.deployment(json));
      } catch (IllegalArgumentException e) {
        throw new MalformedFrameException("the catalogue is invalid");
      }
    });
  }
}
