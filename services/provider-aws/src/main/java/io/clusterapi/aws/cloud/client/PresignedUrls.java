package io.clusterapi.aws.cloud.client;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;

/** Signs URLs with which anybody can read one object of S3 for a while. */
final class PresignedUrls {
  private PresignedUrls() {}

  /**
   * The signature's time is rounded down to a quarter of the life. So a repeated RunInstances has
   * the same user data, which its client token demands. S3Presigner takes no time.
   */
  static String of(
      URI object, String region, AwsCredentials credentials, Duration life, Instant now) {
    long step = Math.max(1, life.toSeconds() / 4);
    Instant signed = Instant.ofEpochSecond(now.getEpochSecond() / step * step);
    return AwsV4HttpSigner.create()
        .sign(request ->
            request
                .identity(credentials)
                .request(SdkHttpRequest.builder().method(SdkHttpMethod.GET).uri(object).build())
                .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                .putProperty(
                    AwsV4FamilyHttpSigner.AUTH_LOCATION,
                    AwsV4FamilyHttpSigner.AuthLocation.QUERY_STRING)
                .putProperty(AwsV4FamilyHttpSigner.EXPIRATION_DURATION, life)
                .putProperty(AwsV4FamilyHttpSigner.DOUBLE_URL_ENCODE, false)
                .putProperty(AwsV4FamilyHttpSigner.NORMALIZE_PATH, false)
                .putProperty(AwsV4FamilyHttpSigner.PAYLOAD_SIGNING_ENABLED, false)
                .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(signed, ZoneOffset.UTC)))
        .request()
        .getUri()
        .toString();
  }
}
