package dev.dedalus.operator.plan;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.plan.Goals;
import java.util.OptionalInt;

/**
 * The lines of JSON between the operator and its planner process. Both run the same build, so the
 * format has no version. One request is open at a time, and gets one reply.
 */
final class PlannerProtocol {
  /** The line that asks to stop the open request. */
  static final String CANCEL = "cancel";

  /** The reply to a request that was stopped. */
  static final String CANCELLED = "cancelled";

  /** The reply in place of one that has more than {@link #REPLY_CHARACTERS_MAX} characters. */
  static final String TOO_LARGE = "too large";

  /** More than a ConfigMap in base64 and a {@code DedalusPlan} can hold together. */
  static final int REPLY_CHARACTERS_MAX = 3 << 20;

  /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
  static final int OUT_OF_MEMORY = 3;

  static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .addMixIn(Request.class, Tagged.class)
          .addMixIn(CheckOutcome.class, Tagged.class)
          .addMixIn(PlanOutcome.class, Tagged.class)
          .registerSubtypes(Request.class.getPermittedSubclasses())
          .registerSubtypes(CheckOutcome.class.getPermittedSubclasses())
          .registerSubtypes(PlanOutcome.class.getPermittedSubclasses())
          .build();

  private PlannerProtocol() {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  private interface Tagged {}

  sealed interface Request {}

  /** Asks for a {@link CheckOutcome}. */
  record Check(CheckRequest source) implements Request {}

  /** Asks for a {@link PlanOutcome}. */
  record Search(
      CheckRequest source, Goals goals, ScalingTarget target, String nodeImage, OptionalInt routers)
      implements Request {}
}
