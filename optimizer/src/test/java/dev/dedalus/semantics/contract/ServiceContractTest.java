package dev.dedalus.semantics.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.plan.Programs;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.stored.StoredPlans;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceContractTest {
  private static final String SERVICE =
      """
      program relay;
      request send(key: int) sharded by key -> done;
      request read(key: int) sharded by key -> done, otherwise missing waits;
      reply done();
      reply missing();
      channel note(key: int) sharded by key;
      service relaying {
        table seen(key: int) key (key) sharded by key;
        note{key} :~ send{key}.
        done{}    :~ send{}.
        seen{key} :+ note{key}.
        done{}    :~ read{key}, seen{key}.
      }
      """;

  @Test
  @Tag("tier-2")
  void theContractOfAServiceFollowsFromItsExpansion() {
    CheckedProgram program = Programs.checked(SERVICE);
    ServiceContract contract = ServiceContract.of(program);

    assertEquals(Set.of("read"), contract.reads());
    assertEquals(Set.of("read"), contract.topics().keySet());
    assertEquals(Set.of("send"), contract.senders());
    assertEquals(
        List.of("note"), contract.handlers().values().stream().map(Handler::name).toList());
    assertEquals(List.of("send", "read", "dead_letters"), ServiceContract.permissions(program));
    assertEquals(12, contract.channels().size());
    assertRecordsMatch(program, 19);
  }

  @Test
  void aProtocolIsNoService() {
    CheckedProgram voting = Programs.library("benchmark/voting");

    assertFalse(ServiceContract.isService(voting));
    assertEquals(Set.of(), ServiceContract.of(voting).channels());
  }

  @ParameterizedTest
  @Tag("tier-2")
  @CsvSource({"store-4, false, 0", "relay-5, false, 12", "relay-6, true, 17"})
  void theRecordsFitTheStoredPlans(String plan, boolean hasFlowControl, int messages) {
    CheckedProgram program = StoredPlans.program(plan);

    assertTrue(ServiceContract.isService(program));
    assertEquals(hasFlowControl, ServiceContract.of(program).hasFlowControl());
    assertRecordsMatch(program, messages);
  }

  @Test
  void aRecordIsReadAsItWasWritten() {
    var page =
        new ToRouter.ParkedPage(
            7,
            List.of(new ToRouter.Front(1, 2, 3, 4)),
            List.of(new ToRouter.Successor(2, 5, 6, 0, true)));
    List<Value> row = RecordRows.write(page);

    assertEquals("(7, {(1, 2, 3, 4)}, {(2, 5, 6, 0, true)})", Row.of(row).toString());
    assertEquals(page, RecordRows.read(ToRouter.ParkedPage.class, row));
  }

  @Test
  void aReceiptOfRevision5HasNoTasksAndNoIndex() {
    assertEquals(
        new ToRouter.Receipt(3, true, 0, 0),
        RecordRows.read(ToRouter.Receipt.class, List.of(Value.of(3), Value.of(true))));
  }

  /** Compares each message that the program declares with the record that routers use for it. */
  private static void assertRecordsMatch(CheckedProgram program, int expected) {
    boolean isRevision5 = !ServiceContract.of(program).hasFlowControl();
    List<Class<?>> all =
        Stream.<Class<?>>concat(
                RouterProtocol.messages(ToServer.class), RouterProtocol.messages(ToRouter.class))
            .toList();
    int compared = 0;
    for (Relation relation : program.globals().values()) {
      List<Class<?>> named =
          all.stream().filter(one -> RouterProtocol.name(one).equals(relation.name())).toList();
      for (Class<?> message : named) {
        if (named.size() == 1 || message.getName().contains("Revision5") == isRevision5) {
          assertColumns(relation, message, isRevision5);
          compared++;
        }
      }
    }
    assertEquals(expected, compared);
  }

  private static void assertColumns(Relation relation, Class<?> message, boolean isRevision5) {
    List<Relation.Column> columns = relation.columns();
    if (ToServer.class.isAssignableFrom(message)) {
      columns = columns.subList(1, columns.size());
      assertEquals(
          columns.stream().map(column -> column.name().replace("_", "")).toList(),
          Stream.of(message.getRecordComponents())
              .map(RecordComponent::getName)
              .map(name -> name.toLowerCase(Locale.ROOT))
              .toList(),
          relation.name());
    }
    String types = RecordRows.types(message).toString();
    if (isRevision5 && message == ToRouter.Receipt.class) {
      types = types.replace(", int, int]", "]");
    } else if (isRevision5 && message == ToRouter.Mail.class) {
      types = types.replace("string, int)", "string)");
    }
    assertEquals(
        columns.stream().map(Relation.Column::type).toList().toString(), types, relation.name());
  }
}
