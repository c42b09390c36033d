package dev.dedalus.admin.s3;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.Scheduler;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** Sends requests to an object store, and explains their failures. It follows no redirect. */
final class S3Connection implements Closeable {
  private static final int MESSAGE_CHARS_MAX = 300;

  /** The pauses between bursts of the SDK's own retries. They outlast an outage of a minute. */
  static final List<Duration> PAUSES = Stream.of(2, 4, 8, 16, 30).map(Duration::ofSeconds).toList();

  private final S3Settings settings;
  private final Scheduler scheduler;
  private final SdkClients sdk;
  private final AwsCredentialsProvider credentials;
  private final S3Client client;
  private boolean hasSucceeded;

  /**
   * Creates a client, without connecting yet.
   *
   * @throws IOException if the CA file is unreadable, or the SDK's own configuration is malformed
   */
  S3Connection(S3Settings settings) throws IOException {
    this(settings, Scheduler.SYSTEM);
  }

  /** Creates a client that pauses by a scheduler's clock. */
  S3Connection(S3Settings settings, Scheduler scheduler) throws IOException {
    this.scheduler = scheduler;
    this.settings = settings;
    this.sdk = SdkClients.of(settings);
    try {
      this.credentials = sdk.credentials();
      this.client = sdk.s3(credentials);
    } catch (IllegalArgumentException invalid) {
      sdk.close();
      // The SDK parses these before it applies the settings that override them.
      throw new IOException(
          "cannot create the S3 client, because an AWS_* variable is malformed: "
              + invalid.getMessage(),
          invalid);
    }
  }

  /**
   * Sends a request, with retries.
   *
   * @param verb what the request does with the URL, for messages
   * @throws FileNotFoundException if the bucket or the object does not exist
   */
  <T> T call(String verb, S3Url url, Function<S3Client, T> request) throws IOException {
    String action = "cannot " + verb + " " + url + ": ";
    if (settings.identity() instanceof S3Identity.WebIdentity role) {
      assume(role, action + "cannot assume the role " + role.roleArn() + ": ");
    }
    try {
      return retry(request);
    } catch (SdkException | UncheckedIOException failed) {
      String message = action + describe(settings.endpoint(), failed);
      IOException failure =
          failed instanceof AwsServiceException refused
                  && refused.statusCode() == HttpURLConnection.HTTP_NOT_FOUND
              ? new FileNotFoundException(message)
              : new IOException(message);
      failure.initCause(failed);
      throw failure;
    }
  }

  private <T> T retry(Function<S3Client, T> request) {
    for (int pauses = 0; ; pauses++) {
      try {
        T response = request.apply(client);
        hasSucceeded = true;
        return response;
      } catch (SdkException failed) {
        if (pauses == PAUSES.size()
            || !isTransient(failed)
            || Thread.currentThread().isInterrupted()) {
          throw failed;
        }
        long until = scheduler.nanos() + PAUSES.get(pauses).toNanos();
        while (until - scheduler.nanos() > 0 && !Thread.currentThread().isInterrupted()) {
          scheduler.sleep(until - scheduler.nanos());
        }
      }
    }
  }

  /** A server that has never responded is more likely misconfigured than down. */
  private boolean isTransient(SdkException failed) {
    if (failed instanceof AwsServiceException refused) {
      int status = refused.statusCode();
      AwsErrorDetails details = refused.awsErrorDetails();
      String code = details == null ? "" : Objects.toString(details.errorCode(), "");
      return refused.isThrottlingException()
          || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT
          || (status >= HttpURLConnection.HTTP_INTERNAL_ERROR
              && status != HttpURLConnection.HTTP_NOT_IMPLEMENTED)
          || List.of("InternalError", "RequestTimeout").contains(code);
    }
    return hasSucceeded && Causes.root(failed) instanceof IOException;
  }

  /** Fills the cache of credentials, so that a failure of STS is not blamed on the object store. */
  private void assume(S3Identity.WebIdentity role, String action) throws IOException {
    if (!Files.isReadable(role.tokenFile())) {
      throw new IOException(action + "the token file " + role.tokenFile() + " is not readable");
    }
    try {
      var _ = credentials.resolveCredentials();
    } catch (RuntimeException failed) {
      // The SDK throws NullPointerException for a response without credentials.
      throw new IOException(action + describe(role.stsEndpoint(), failed), failed);
    }
  }

  private String describe(URI endpoint, RuntimeException failed) {
    String server =
        endpoint + settings.proxy().map(proxy -> " through the proxy " + proxy.url()).orElse("");
    if (failed instanceof AwsServiceException refused) {
      return describeRefusal(server, refused);
    }
    Throwable root = Causes.root(failed);
    return "no valid response from %s (%s: %s)"
        .formatted(server, root.getClass().getSimpleName(), oneLine(Causes.describe(root)));
  }

  private static String describeRefusal(String server, AwsServiceException refused) {
    AwsErrorDetails details = refused.awsErrorDetails();
    String code = details == null ? "" : Objects.toString(details.errorCode(), "");
    String text = details == null ? "" : Objects.toString(details.errorMessage(), "");
    String hint =
        switch (refused.statusCode()) {
          case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
              "; check the credentials and their permissions";
          case HttpURLConnection.HTTP_MOVED_PERM, HttpURLConnection.HTTP_MOVED_TEMP, 307 ->
              "; redirects are not followed, so use the endpoint and region of the bucket";
          case HttpURLConnection.HTTP_PROXY_AUTH ->
              "; check the username and password for the proxy";
          default -> "";
        };
    return "%s answered %s%s%s"
        .formatted(
            server,
            oneLine(refused.statusCode() + " " + code),
            text.isEmpty() ? "" : " (" + oneLine(text) + ")",
            hint);
  }

  /** A server's text goes to terminals and into a status. */
  private static String oneLine(@Nullable String text) {
    String line = Objects.toString(text, "").replaceAll("\\p{Cc}+", " ").strip();
    return line.substring(0, Math.min(line.length(), MESSAGE_CHARS_MAX));
  }

  @Override
  public void close() {
    client.close();
    sdk.close();
  }
}
