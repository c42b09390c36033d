package dev.dedalus.admin.transfer;

import java.io.IOException;

/** A node refuses rows that a new or changed deadline would delete at once. */
public final class DueRowsException extends IOException {
  public DueRowsException(String message) {
    super(message);
  }
}
