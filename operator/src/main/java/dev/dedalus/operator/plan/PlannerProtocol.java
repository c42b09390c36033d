package dev.dedalus.operator.plan;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.dedalus.operator.validate.CheckOutcome;
import dev.dedalus.operator.validate.CheckRequest;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.operator.validate.Validated;
import dev.dedalus.plan.Goals;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The lines of JSON between the operator and its planner process. Both run the same build, so the
 * format has no version. One request is open at a time, and gets one reply.
 */
public final class PlannerProtocol {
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

  public sealed interface Request {}

  /** Asks for a {@link CheckOutcome}. */
  record Check(CheckRequest source) implements Request {}

  /**
   * Asks for a {@link PlanOutcome}.
   *
   * @param goals replace those of the spec
   * @param target provides the autoscaler's cost factors and homes
   * @param nodeImage what the plan's nodes will run
   * @param routers how many the plan begins with; absent: as many as serve the goals best
   * @param predecessor the packed running plan, if the search is for its successor
   */
  public record Search(
      CheckRequest source,
      Goals goals,
      ScalingTarget target,
      String nodeImage,
      OptionalInt routers,
      Optional<String> predecessor)
      implements Request {

    /** Asks for the plan of a valid spec. */
    public Search(Validated.Valid valid, String nodeImage, OptionalInt routers) {
      this(valid.source(), valid.goals(), valid.target(), nodeImage, routers, valid.predecessor());
    }
  }
}
