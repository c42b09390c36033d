package dev.dedalus.load;

import java.util.Map;

/** Sends single HTTP requests for a {@link RetryingClient}, from many threads. */
public interface Transport extends AutoCloseable {
  /**
   * The outcome of sending a request once.
   *
   * @param status the HTTP status, or 0 without a complete response
   * @param sent whether the router may have received any of the request
   */
  record Attempt(int status, boolean sent, String body) {
    /** Returns whether the client knows that the router has not accepted the request. */
    public boolean refused() {
      return status == 503 || status == 429 || (status == 0 && !sent);
    }
  }

  /** Sends a POST request. */
  Attempt post(String url, Map<String, String> headers, String body) throws Exception;

  @Override
  void close();
}
