package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.planning.AwsIdentity;
import io.clusterapi.provider.contract.OnSimulator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.model.Tag;

/** The simulator refuses what AWS refuses in recorded traffic. Only this module has the clients. */
@org.junit.jupiter.api.Tag("ci")
class SimulatedRefusalsTest extends OnSimulator<AwsFixture> {
  SimulatedRefusalsTest() {
    super(new AwsFixture());
  }

  @Test
  void s3ChecksLocationsPoliciesTagsAndTokens() {
    var s3 = aws().s3(AwsFixture.ACCOUNT);
    s3.createBucket(r ->
            r.bucket("demo").createBucketConfiguration(c -> c.locationConstraint("eu-central-1")))
        .join();

    refused(
        "InvalidLocationConstraint",
        aws()
            .s3(AwsIdentity.of(AwsFixture.cluster().getSpec().identityRef).in("us-east-1"))
            .createBucket(r ->
                r.bucket("other").createBucketConfiguration(c -> c.locationConstraint("moon"))));
    refused("MalformedPolicy", s3.putBucketPolicy(r -> r.bucket("demo").policy("{}")));
    refused("InvalidArgument", s3.listObjectsV2(r -> r.bucket("demo").continuationToken("")));
    for (Tag wrong : List.of(tag("team", "b"), tag("x,y", "z"), tag("x", "y,z"))) {
      refused(
          "InvalidTag",
          s3.putBucketTagging(
              r -> r.bucket("demo").tagging(all -> all.tagSet(tag("team", "a"), wrong))));
    }
    var tagged =
        s3.putBucketTagging(r -> r.bucket("demo").tagging(all -> all.tagSet(tag("team", ""))));
    assertThat(tagged.join().sdkHttpResponse().statusCode()).isEqualTo(204);
  }

  @Test
  void iamChecksTrustPoliciesAndArns() {
    var iam = aws().iam(AwsFixture.ACCOUNT);

    refused(
        "MalformedPolicyDocument",
        iam.createRole(r -> r.roleName("demo").assumeRolePolicyDocument("{open")));
    iam.createRole(r -> r.roleName("demo").assumeRolePolicyDocument("{}")).join();
    refused(
        "ValidationError",
        iam.attachRolePolicy(r -> r.roleName("demo").policyArn("AmazonEKSClusterPolicy")));
  }

  @Test
  void evenAForcedDeletionChecksTheNameOfASecret() {
    refused(
        "ValidationException",
        aws()
            .secrets(AwsFixture.ACCOUNT)
            .deleteSecret(r -> r.secretId("two words").forceDeleteWithoutRecovery(true)));
  }

  private AwsClients aws() {
    return fixture.clients(cloud.simulator());
  }

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }

  private static void refused(String code, CompletableFuture<?> call) {
    assertThatThrownBy(call::join)
        .cause()
        .isInstanceOfSatisfying(
            AwsServiceException.class,
            failure -> assertThat(failure.awsErrorDetails().errorCode()).isEqualTo(code));
  }
}
