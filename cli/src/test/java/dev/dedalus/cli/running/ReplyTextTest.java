package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplyTextTest {
  @Test
  void namesTheColumnsOfRows() {
    Type rows = new Type.SetOf(new Type.Tuple(List.of(Type.Basic.STRING, Type.Basic.BYTES)));
    Value row = new Value.TupleValue(List.of(Value.of("a"), Value.bytes("hi")));
    Reply reply =
        new Reply(
            new ReplyForm(
                "page", List.of(new Field("id", Type.Basic.INT), new Field("rows", rows))),
            Row.of(Value.of(1), new Value.SetValue(List.of(row))));

    DeclaredType record =
        DeclaredType.record(List.of("key", "data"), DeclaredType.of(rows).part(0).parts());
    FieldDetails columns =
        new FieldDetails(Map.of("rows", DeclaredType.collection(DeclaredType.Kind.SET, record)));

    assertEquals(
        "page(id: 1, rows: [{\"key\": \"a\", \"data\": \"hi\"}])", ReplyText.text(reply, columns));
    assertEquals(
        "{\"reply\":\"page\",\"fields\":{\"id\":1,\"rows\":[{\"key\":\"a\",\"data\":\"aGk=\"}]}}",
        ReplyText.json(reply, columns));
  }
}
