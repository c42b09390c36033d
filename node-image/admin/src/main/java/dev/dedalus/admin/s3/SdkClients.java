package dev.dedalus.admin.s3;

import dev.dedalus.admin.failure.Causes;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Builds SDK clients that talk only to the configured servers, with the configured identity.
 *
 * <p>The SDK looks up every setting that it is not given, in {@code AWS_*} variables, in {@code
 * ~/.aws} and at the instance metadata service. This class therefore sets each one that could
 * select a server, a proxy or an identity.
 *
 * @param http the connections of all clients
 */
record SdkClients(S3Settings settings, SdkHttpClient http) implements AutoCloseable {
  static final int ATTEMPTS_MAX = 4;

  private static final Duration CONNECT_MAX = Duration.ofSeconds(10);
  private static final Duration SILENCE_MAX = Duration.ofSeconds(60);

  /** Bounds the upload of one part, because a socket has no timeout for writes. */
  private static final Duration ATTEMPT_MAX = Duration.ofMinutes(5);

  /**
   * Prepares the connections, without connecting yet.
   *
   * @throws IOException if the CA file is unusable
   */
  static SdkClients of(S3Settings settings) throws IOException {
    // No option of a client keeps the SDK from parsing the profile files.
    System.setProperty(ProfileFileSystemSetting.AWS_CONFIG_FILE.property(), "/dev/null");
    System.setProperty(
        ProfileFileSystemSetting.AWS_SHARED_CREDENTIALS_FILE.property(), "/dev/null");
    System.setProperty(SdkSystemSetting.AWS_EC2_METADATA_DISABLED.property(), "true");
    Apache5HttpClient.Builder http =
        Apache5HttpClient.builder()
            .connectionTimeout(CONNECT_MAX)
            .socketTimeout(SILENCE_MAX)
            .proxyConfiguration(proxy(settings));
    if (settings.caFile().isPresent()) {
      http.tlsTrustManagersProvider(trusting(settings.caFile().get())::getTrustManagers);
    }
    return new SdkClients(settings, http.build());
  }

  private static ProxyConfiguration proxy(S3Settings settings) {
    ProxyConfiguration.Builder builder =
        ProxyConfiguration.builder()
            .useSystemPropertyValues(false)
            .useEnvironmentVariableValues(false);
    settings
        .proxy()
        .ifPresent(proxy -> {
          builder.endpoint(proxy.url());
          proxy
              .username()
              .ifPresent(name ->
                  builder
                      .username(name)
                      .password(proxy.password())
                      .preemptiveBasicAuthenticationEnabled(true));
        });
    return builder.build();
  }

  private static TrustManagerFactory trusting(Path caFile) throws IOException {
    try (InputStream pem = Files.newInputStream(caFile)) {
      KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
      authorities.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        authorities.setCertificateEntry("ca-" + authorities.size(), ca);
      }
      if (authorities.size() == 0) {
        throw new IOException("it contains no certificate");
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities);
      return trust;
    } catch (IOException | GeneralSecurityException unusable) {
      String reason = Files.exists(caFile) ? Causes.describe(unusable) : "it does not exist";
      throw new IOException("cannot use the CA file " + caFile + ": " + reason, unusable);
    }
  }

  /** Returns the source of the credentials. It renews those of a role before they expire. */
  AwsCredentialsProvider credentials() {
    return switch (settings.identity()) {
      case S3Identity.AccessKey(String id, String secret, var token) ->
          StaticCredentialsProvider.create(
              token.isPresent()
                  ? AwsSessionCredentials.create(id, secret, token.get())
                  : AwsBasicCredentials.create(id, secret));
      case S3Identity.WebIdentity role ->
          StsWebIdentityTokenFileCredentialsProvider.builder()
              .stsClient(
                  configure(StsClient.builder().httpClient(http), role.stsEndpoint())
                      .credentialsProvider(AnonymousCredentialsProvider.create())
                      .build())
              .roleArn(role.roleArn())
              .roleSessionName("dedalus")
              .webIdentityTokenFile(role.tokenFile())
              .build();
    };
  }

  S3Client s3(AwsCredentialsProvider credentials) {
    return configure(S3Client.builder().httpClient(http), settings.endpoint())
        .credentialsProvider(credentials)
        .crossRegionAccessEnabled(false)
        .disableS3ExpressSessionAuth(true)
        .forcePathStyle(!settings.virtualHosted())
        // Many compatible servers lack chunked signatures and the newer checksums.
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .build();
  }

  private <B extends AwsClientBuilder<B, ?>> B configure(B client, URI endpoint) {
    return client
        .endpointOverride(endpoint)
        .region(Region.of(settings.region()))
        // The mode "auto" would ask the instance metadata service for its region.
        .defaultsMode(DefaultsMode.STANDARD)
        .dualstackEnabled(false)
        .fipsEnabled(false)
        .overrideConfiguration(
            sdk -> sdk.apiCallAttemptTimeout(ATTEMPT_MAX).retryStrategy(retries()));
  }

  /**
   * The client adds the SDK's own conditions, which know the error codes of AWS. The statuses here
   * are those of proxies and other servers. These retries follow each other within a second, and
   * {@link S3Connection} repeats them after longer pauses.
   */
  private static RetryStrategy retries() {
    return DefaultRetryStrategy.standardStrategyBuilder()
        .maxAttempts(ATTEMPTS_MAX)
        .retryOnException(failure ->
            failure instanceof AwsServiceException response
                && (response.statusCode() == HttpURLConnection.HTTP_CLIENT_TIMEOUT
                    || response.statusCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR))
        .build();
  }

  @Override
  public void close() {
    http.close();
  }
}
