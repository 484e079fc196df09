package io.clusterapi.controlplane.storage;

import io.clusterapi.model.operations.SnapshotStoreSpec;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Objects;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner.AuthLocation;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Addresses and signs the requests to one bucket. It knows only the tenant's own access key. */
public final class S3Requests {
  private final URI bucket;
  private final String region;
  private final AwsCredentialsIdentity identity;

  public S3Requests(SnapshotStoreSpec.S3 spec, String accessKeyId, String secretAccessKey) {
    String endpoint = spec.endpoint.replaceAll("/+$", "");
    bucket =
        URI.create(
            Boolean.TRUE.equals(spec.pathStyle)
                ? endpoint + "/" + spec.bucket
                : endpoint.replace("://", "://" + spec.bucket + "."));
    region = Objects.requireNonNullElse(spec.region, "us-east-1");
    identity = AwsCredentialsIdentity.create(accessKeyId, secretAccessKey);
  }

  /**
   * @param key the object; empty for the bucket itself
   */
  SdkHttpRequest.Builder to(SdkHttpMethod method, String key) {
    return SdkHttpRequest.builder().method(method).uri(URI.create(bucket + "/" + key));
  }

  SdkHttpRequest sign(SdkHttpRequest request, byte[] body, int length) {
    return AwsV4HttpSigner.create()
        .sign(signing(request).payload(() -> new ByteArrayInputStream(body, 0, length)).build())
        .request();
  }

  URI presign(String key, Instant signedAt, Duration life) {
    return AwsV4HttpSigner.create()
        .sign(
            signing(to(SdkHttpMethod.GET, key).build())
                .putProperty(AwsV4HttpSigner.AUTH_LOCATION, AuthLocation.QUERY_STRING)
                .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, life)
                .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, Clock.fixed(signedAt, ZoneOffset.UTC))
                .build())
        .request()
        .getUri();
  }

  private SignRequest.Builder<AwsCredentialsIdentity> signing(SdkHttpRequest request) {
    return SignRequest.builder(identity)
        .request(request)
        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
        .putProperty(AwsV4HttpSigner.REGION_NAME, region)
        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false);
  }
}
