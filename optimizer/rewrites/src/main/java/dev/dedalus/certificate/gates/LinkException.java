package dev.dedalus.certificate.gates;

/** The links of a joint gate violate a condition. */
public final class LinkException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String condition;

  LinkException(String condition, String message) {
    super(message);
    this.condition = condition;
  }

  public String condition() {
    return condition;
  }
}
