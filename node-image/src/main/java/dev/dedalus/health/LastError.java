package dev.dedalus.health;

import dev.dedalus.process.ExitStatus;

/** Remembers the last error of a process, which is the cause if the process then fails. */
public final class LastError {
  private volatile String message = "the process stopped; its log gives the cause";

  /** Returns a log that also notes its errors here. */
  public Log watch(Log log) {
    return new Log() {
      @Override
      public void warn(String text) {
        log.warn(text);
      }

      @Override
      public void info(String text) {
        log.info(text);
      }

      @Override
      public void error(String text) {
        message = text;
        log.error(text);
      }
    };
  }

  /** Returns the termination message for an {@link ExitStatus}. */
  public String explain(int status) {
    return status == ExitStatus.DONE ? "the process was asked to stop" : message;
  }
}
