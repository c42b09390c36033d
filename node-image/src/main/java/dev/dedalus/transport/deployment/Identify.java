package dev.dedalus.transport.deployment;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.dedalus.encoding.Json;
import dev.dedalus.frame.Frame;
import dev.dedalus.frame.FrameLayout;
import dev.dedalus.frame.FrameType;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.plan.ExternalInputs;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * The responder's request for the initiator's identity. Its body has the responder's external
 * inputs as JSON, or is empty. Release 6 ignores the body.
 */
public record Identify(ExternalInputs inputs) {
  public void write(ByteBuf out) {
    int start = FrameLayout.begin(out, FrameType.IDENTIFY);
    if (!inputs.isEmpty()) {
      out.writeCharSequence(inputs.toJson().toString(), StandardCharsets.UTF_8);
    }
    FrameLayout.end(out, start);
  }

  /** Reads the frame's body; does not release it. */
  public static Identify read(Frame frame) throws MalformedFrameException {
    try {
      String body = frame.body().toString(StandardCharsets.UTF_8);
      return new Identify(ExternalInputs.read(Json.MAPPER.readTree(body)));
    } catch (JsonProcessingException notJson) {
      throw new MalformedFrameException("the body of an IDENTIFY frame is not JSON");
    }
  }
}
