package dev.dedalus.inputs;

/** All that can go wrong between a correct manifest and its plan. */
public enum PlanningCode {
  UNREACHABLE_GOAL("DED-0701", "no plan reaches the goal"),
  STEPS_FORMAT("DED-0702", "invalid steps file"),
  STEP_REFUSED("DED-0703", "step would change observable behavior"),
  NOT_QUIET("DED-0704", "step limit exceeded in the cost simulation"),
  FUNCTION_FAILS("DED-0705", "user-defined function failed"),
  TOO_FEW_SHARDS("DED-0706", "plan has fewer shards than the stored data");

  private final String code;
  private final String title;

  PlanningCode(String code, String title) {
    this.code = code;
    this.title = title;
  }

  /** {@code DED-0701}. */
  public String code() {
    return code;
  }

  /** A few words, the title of its page. */
  public String title() {
    return title;
  }
}
