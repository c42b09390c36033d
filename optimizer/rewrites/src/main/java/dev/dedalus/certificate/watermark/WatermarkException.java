package dev.dedalus.certificate.watermark;

/** Signals that a register could not be proved to be a local watermark. */
public final class WatermarkException extends Exception {
  private static final long serialVersionUID = 1;

  private final String condition;

  private WatermarkException(String condition, String message) {
    super(message);
    this.condition = condition;
  }

  /** The name of the violated condition. */
  public String condition() {
    return condition;
  }

  static void require(boolean holds, String condition, String message) throws WatermarkException {
    if (!holds) {
      throw new WatermarkException(condition, message);
    }
  }
}
