package dev.dedalus.router.succession;

import static dev.dedalus.router.succession.CatalogueMapping.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.Field;
import dev.dedalus.client.Opened;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.client.RequestForm;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogueMappingTest {
  private static final Field ID = new Field("id", Type.Basic.INT);
  private static final Field KEY = new Field("key", Type.Basic.STRING);
  private static final Field NODES = new Field("nodes", new Type.SetOf(Type.Basic.NODE));
  private static final RequestForm PUT = new RequestForm("put", List.of(KEY), List.of("stored"));
  private static final RequestForm ASK = new RequestForm("ask", List.of(), List.of("members"));
  private static final ReplyForm STORED = new ReplyForm("stored", List.of(ID));
  private static final ReplyForm MEMBERS = new ReplyForm("members", List.of(ID, NODES));
  private static final ReplyForm FULL = new ReplyForm("full", List.of(ID));
  private static final Catalogue OWN =
      new Catalogue(List.of(PUT, ASK), List.of(MEMBERS, STORED), Map.of("server", 3));

  private static CatalogueMapping to(
      List<RequestForm> requests, List<ReplyForm> replies, int servers) {
    return new CatalogueMapping(
        new Opened(ClientValue.NOBODY, 0, OWN),
        new Opened(
            ClientValue.NOBODY, 0, new Catalogue(requests, replies, Map.of("server", servers))));
  }

  @Test
  void numbersAreMappedByName() {
    CatalogueMapping mapping = to(List.of(ASK, PUT), List.of(FULL, MEMBERS, STORED), 3);
    assertEquals(List.of(1, 0), List.of(mapping.request(0), mapping.request(1)));
    assertEquals(
        List.of(NONE, 0, 1, NONE), IntStream.range(0, 4).mapToObj(mapping::reply).toList());
  }

  @Test
  void requestWithOtherFieldsOrRepliesDoesNotMap() {
    for (RequestForm changed :
        List.of(
            new RequestForm("store", List.of(KEY), List.of("stored")),
            new RequestForm("put", List.of(new Field("key", Type.Basic.BYTES)), List.of("stored")),
            new RequestForm("put", List.of(KEY), List.of("stored", "full")),
            new RequestForm("put", List.of(KEY), List.of()))) {
      assertEquals(
          NONE, to(List.of(changed), List.of(FULL, STORED), 3).request(0), changed.toString());
    }
    assertEquals(
        NONE, to(List.of(PUT), List.of(new ReplyForm("stored", List.of(ID, KEY))), 3).request(0));
  }

  @Test
  void otherInstancesAffectOnlyRequestsWithNodes() {
    CatalogueMapping mapping = to(List.of(PUT, ASK), List.of(MEMBERS, STORED), 5);
    assertEquals(List.of(0, NONE), List.of(mapping.request(0), mapping.request(1)));
  }
}
