package dev.dedalus.convert;

/** All that a conversion says; each has a page under docs/errors/. Codes never change meaning. */
public enum ConversionCode {
  SYNTAX("DED-1001", true, "syntax error in the source dialect"),
  TOO_LARGE("DED-1002", true, "input too large to convert"),
  SNIPPET("DED-1003", true, "unsupported Rust snippet"),
  ADDRESS_ARITHMETIC("DED-1004", true, "computed address"),
  LOCATION("DED-1005", true, "inconsistent locations in a rule"),
  TIME("DED-1006", true, "unsupported time expression"),
  INCLUDE("DED-1007", true, "included file cannot be read"),
  UNKNOWN_FUNCTION("DED-1008", true, "unsupported function or aggregate"),
  ASSUMED("DED-1009", false, "converter made an assumption"),
  LEFT_OUT("DED-1010", false, "converter omitted part of the input");

  private final String code;
  private final boolean error;
  private final String title;

  ConversionCode(String code, boolean error, String title) {
    this.code = code;
    this.error = error;
    this.title = title;
  }

  /** {@code DED-1001}. */
  public String code() {
    return code;
  }

  /** Whether nothing is written. */
  public boolean isError() {
    return error;
  }

  /** A few words, the title of its page. */
  public String title() {
    return title;
  }
}
