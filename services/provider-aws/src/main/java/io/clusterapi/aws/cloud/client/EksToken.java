package io.clusterapi.aws.cloud.client;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.endpoints.StsEndpointProvider;

/**
 * A bearer token for EKS: a presigned GetCallerIdentity, which EKS sends to STS to learn who calls.
 *
 * @param renewAfter how long it may be used before the next one must be written
 */
public record EksToken(String value, Duration renewAfter) {
  /** EKS takes a token for 15 minutes. The rest is for outages of the provider. */
  private static final Duration RENEWAL = Duration.ofMinutes(5);

  /** A token ends with the session that has signed it. */
  private static final Duration SHORTEST = Duration.ofSeconds(30);

  static EksToken sign(String cluster, String region, AwsCredentials credentials, Instant now) {
    URI sts =
        StsEndpointProvider.defaultProvider()
            .resolveEndpoint(r -> r.region(Region.of(region)))
            .join()
            .url();
    SdkHttpRequest call =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.GET)
            .uri(sts)
            .encodedPath("/")
            .putRawQueryParameter("Action", "GetCallerIdentity")
            .putRawQueryParameter("Version", "2011-06-15")
            .putHeader("x-k8s-aws-id", cluster)
            .build();
    URI signed =
        AwsV4HttpSigner.create()
            .sign(request ->
                request
                    .identity(credentials)
                    .request(call)
                    .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "sts")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                    .putProperty(
                        AwsV4FamilyHttpSigner.AUTH_LOCATION,
                        AwsV4FamilyHttpSigner.AuthLocation.QUERY_STRING)
                    .putProperty(AwsV4FamilyHttpSigner.EXPIRATION_DURATION, Duration.ofSeconds(60))
                    .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(now, ZoneOffset.UTC)))
            .request()
            .getUri();
    Duration half =
        credentials
            .expirationTime()
            .map(end -> Duration.between(now, end).dividedBy(2))
            .orElse(RENEWAL);
    return new EksToken(
        "k8s-aws-v1."
            + Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(signed.toString().getBytes(StandardCharsets.UTF_8)),
        Collections.max(List.of(SHORTEST, Collections.min(List.of(half, RENEWAL)))));
  }

  @Override
  public String toString() {
    return "a token for EKS";
  }
}
