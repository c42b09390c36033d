package dev.dedalus.router.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SampleProgram;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenApiTest {
  @Test
  void describesRequestsFromTheirDeclarations() throws JsonProcessingException {
    JsonNode document =
        new ObjectMapper()
            .readTree(
                OpenApi.describe(
                        "sample",
                        SampleProgram.entries(),
                        SampleProgram.replies(),
                        RouterLimits.standard())
                    .open());
    JsonNode command = document.at("/paths/~1v1~1requests~1command/post");
    assertEquals(
        "{\"type\":\"object\",\"properties\":{\"payload\":{\"type\":\"string\","
            + "\"contentEncoding\":\"base64\"}},\"required\":[\"payload\"],"
            + "\"additionalProperties\":false,\"title\":\"command_request\"}",
        command.at("/requestBody/content/application~1json/schema").toString());
    assertTrue(command.at("/requestBody/content/text~1plain").isObject());
    assertEquals(
        "#/components/schemas/reply.committed",
        command.at("/responses/200/content/application~1json/schema/oneOf/0/$ref").textValue());
    for (String status : List.of("400", "422", "500")) {
      assertEquals(
          "#/components/schemas/problem",
          command
              .at("/responses/" + status + "/content/application~1problem+json/schema/$ref")
              .textValue());
    }
    assertEquals(
        "{\"type\":\"integer\",\"format\":\"int64\",\"minimum\":-100,\"maximum\":1000000}",
        document
            .at("/paths/~1v1~1requests~1put/post/requestBody/content/application~1json/schema")
            .at("/properties/k")
            .toString());
    assertEquals(
        "{\"type\":\"string\",\"const\":\"committed\",\"enum\":[\"committed\"]}",
        document.at("/components/schemas/reply.committed/properties/reply").toString());
    assertTrue(document.at("/paths/~1v1~1requests~1note/post/responses/202").isObject());
    assertFalse(
        document.at("/paths/~1v1~1requests~1put/post/requestBody/content").has("text/plain"));
  }
}
