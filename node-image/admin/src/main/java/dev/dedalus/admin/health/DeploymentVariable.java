package dev.dedalus.admin.health;

import java.util.regex.Pattern;

/** The environment variable in which the operator gives a pod the identity of its deployment. */
public final class DeploymentVariable {
  /** The variable's name. */
  public static final String NAME = "DEDALUS_DEPLOYMENT";

  /** The greatest length of an identity. */
  public static final int LENGTH_MAX = 128;

  /** The form of an identity, for messages. */
  public static final String FORM = "1 to " + LENGTH_MAX + " lowercase letters, digits and hyphens";

  private static final Pattern VALID = Pattern.compile("[a-z0-9-]{1," + LENGTH_MAX + "}");

  private DeploymentVariable() {}

  /** Whether a text has the form of an identity. */
  public static boolean isValid(String text) {
    return VALID.matcher(text).matches();
  }
}
