package dev.dedalus.cli.running;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.client.Field;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Reply;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplyTextTest {
  @Test
  void namesTheColumnsOfRowsAsThePlanDoes(@TempDir Path folder) throws IOException {
    Path plan = folder.resolve("plan.json");
    Files.writeString(
        plan, "{\"program\": \"program p; reply page(id: int | key: string, data: bytes);\"}");
    Type rows = new Type.SetOf(new Type.Tuple(List.of(Type.Basic.STRING, Type.Basic.BYTES)));
    Value row = new Value.TupleValue(List.of(Value.of("a"), Value.bytes("hi")));
    Reply reply =
        new Reply(
            new ReplyForm(
                "page", List.of(new Field("id", Type.Basic.INT), new Field("rows", rows))),
            Row.of(Value.of(1), new Value.SetValue(List.of(row))));

    FieldDetails columns = ReplyText.detailsInPlan(reply, Optional.of(plan));

    assertEquals(
        "page(id: 1, rows: [{\"key\": \"a\", \"data\": \"hi\"}])", ReplyText.text(reply, columns));
    assertEquals(
        "{\"reply\":\"page\",\"fields\":{\"id\":1,\"rows\":[{\"key\":\"a\",\"data\":\"aGk=\"}]}}",
        ReplyText.json(reply, columns));
    assertEquals(
        FieldDetails.NONE, ReplyText.detailsInPlan(reply, Optional.of(folder.resolve("missing"))));
  }
}
