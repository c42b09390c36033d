package dev.dedalus.crds.manifest;

/** All that can be wrong with a manifest; each has a page under docs/errors/. */
public enum ManifestCode {
  NOT_YAML("DED-0801", "invalid manifest file"),
  UNKNOWN_FIELD("DED-0802", "unknown manifest field"),
  WRONG_TYPE("DED-0803", "field has the wrong type"),
  MISSING_FIELD("DED-0804", "missing required field"),
  NOT_ALLOWED("DED-0805", "invalid field value"),
  PROGRAM_SOURCE("DED-0806", "exactly one program source is required"),
  UNKNOWN_PROGRAM("DED-0807", "unknown library program"),
  NEEDS_CLUSTER("DED-0808", "reference requires a cluster"),
  PARAMETER("DED-0810", "invalid parameter"),
  UNKNOWN_NAME("DED-0811", "unknown request or component"),
  UNPROVED_SHARDING("DED-0812", "sharding is not proved"),
  EXPOSED_KEY("DED-0813", "cryptographic key is not in a Secret");

  private final String code;
  private final String title;

  ManifestCode(String code, String title) {
    this.code = code;
    this.title = title;
  }

  /** {@code DED-0802}. */
  public String code() {
    return code;
  }

  /** A few words, the title of its page. */
  public String title() {
    return title;
  }
}
