package dev.dedalus.cli.local;

/** The cluster could not be started. The message is meant for the user. */
public final class LocalClusterException extends Exception {
  private static final long serialVersionUID = 1;

  LocalClusterException(String message) {
    super(message);
  }

  LocalClusterException(String message, Throwable cause) {
    super(message, cause);
  }
}
