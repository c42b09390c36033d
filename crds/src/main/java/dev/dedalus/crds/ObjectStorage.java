package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** A location in S3-compatible object storage, and the access to it. */
public record ObjectStorage(
    @JsonPropertyDescription(
            "The directory of the backups, as `s3://BUCKET/PATH/`. The source of a restore may"
                + " also be one object, without the final slash. The bucket must exist.")
        @Required
        @Size(max = 1024)
        @Pattern("s3://.+")
        String url,
    @JsonPropertyDescription(
            "The URL of the server, such as `https://s3.eu-west-1.amazonaws.com`. No other server"
                + " is contacted.")
        @Required
        @Size(max = 1024)
        @Pattern("https?://.+")
        String endpoint,
    @JsonPropertyDescription(
            "A Secret in the protocol's namespace with the keys `accessKeyId` and"
                + " `secretAccessKey`. It may also have `sessionToken`, and `ca.crt` with the CAs"
                + " to trust for the endpoint.")
        @Required
        @Pattern(ClientTls.DNS_NAME)
        String secretName,
    @JsonPropertyDescription(
            "The region with which requests are signed. If omitted, it is `us-east-1`.")
        @Nullable
        @Pattern("[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?")
        String region,
    @JsonPropertyDescription(
            "With `Path`, the bucket is part of each request's path. With `Virtual`, it is a"
                + " subdomain of the endpoint.")
        @Default("Path")
        Addressing addressing) {

  /** How a request names its bucket. */
  public enum Addressing {
    Path,
    Virtual
  }
}
