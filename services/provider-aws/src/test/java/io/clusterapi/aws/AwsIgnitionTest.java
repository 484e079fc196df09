package io.clusterapi.aws;

import static io.clusterapi.aws.AwsIgnitionFixture.BUCKET;
import static io.clusterapi.aws.AwsIgnitionFixture.withBucket;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.machine.MachineFiles;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3AsyncClient;

class AwsIgnitionTest extends OnSimulator<AwsIgnitionFixture> {
  AwsIgnitionTest() {
    super(new AwsIgnitionFixture());
  }

  private static AWSMachineTemplate template(String storageType) {
    AWSMachineTemplate template = AwsFixture.template();
    template.getSpec().template.spec.ignition = new AWSMachineSpec.Ignition();
    template.getSpec().template.spec.ignition.version = "2.3";
    template.getSpec().template.spec.ignition.storageType = storageType;
    return template;
  }

  /** Starts a worker, and tells whether it got its config. */
  private boolean boots(ProviderRun run) {
    run.provision("w-0", false, "");
    run.until("it runs", () -> run.provisioned("w-0"));
    MachineFiles files = cloud.simulator().machines().all().iterator().next().files();
    await().until(() -> files.exists("/etc/.ignition-result.json"));
    return files.exists("/etc/booted");
  }

  private List<String> configs() {
    return live().stream()
        .map(LedgerEntry::id)
        .filter(id -> id.startsWith(BUCKET + "/") && id.contains("/node/"))
        .toList();
  }

  private S3AsyncClient s3() {
    return fixture.clients(cloud.simulator()).s3(AwsFixture.ACCOUNT);
  }

  @Test
  void theConfigIsInTheBucketUntilTheNodeJoins() {
    faults(once("s3:CreateBucket", Fault.Kind.FAIL_AFTER));
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());

    assertThat(boots(run)).isTrue();
    assertThat(configs()).hasSize(1);
    assertThat(made("secret")).isZero();
    assertThat(run.machineParts("w-0").toString() + run.machine("w-0"))
        .doesNotContain("top-secret");

    run.joined("w-0");
    run.until("the object is gone", () -> configs().isEmpty());
    run.delete();
    assertThat(live()).isEmpty();
  }

  @Tag("ci")
  @Test
  void aRoleReadsOnlyItsOwnFolder() {
    AWSCluster cluster = withBucket();
    cluster.getSpec().s3Bucket.nodesIAMInstanceProfiles =
        List.of("nodes.cluster-api-provider-aws.sigs.k8s.io");

    assertThat(boots(provisioned(cluster, AwsFixture.template()))).isFalse();
  }

  @Tag("ci")
  @Test
  void aPresignedUrlNeedsNoProfileAndALostAnswerStartsNoSecondInstance() {
    AWSCluster cluster = withBucket();
    cluster.getSpec().s3Bucket.presignedURLDuration = "1h";
    AWSMachineTemplate template = template("ClusterObjectStore");
    template.getSpec().template.spec.iamInstanceProfile = null;
    fixture.data = AwsIgnitionFixture.config("3.3.0");
    ProviderRun run = provisioned(cluster, template);
    faults(once("ec2:RunInstances", Fault.Kind.FAIL_AFTER));

    assertThat(boots(run)).isTrue();
    assertThat(made("instance")).isEqualTo(1);
    assertThat(run.machineParts("w-0").toString()).doesNotContain("X-Amz-Signature");
  }

  @Tag("ci")
  @Test
  void unencryptedUserDataNeedsNoBucket() {
    assertThat(boots(provisioned(AwsFixture.oneZone(), template("UnencryptedUserData")))).isTrue();
    assertThat(made("object") + made("secret")).isZero();
  }

  @Tag("ci")
  @Test
  void withoutABucketTheMachineSaysWhatToSet() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    run.provision("w-0", false, "");

    untilSaid(run, "Ignition needs a bucket", "spec.s3Bucket");
    assertThat(made("instance") + made("secret")).isZero();
  }

  @Tag("ci")
  @Test
  void aCloudConfigStaysOutOfTheBucket() {
    fixture.data = "#cloud-config\n";
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());
    run.provision("w-0", false, "");
    run.until("it runs", () -> run.provisioned("w-0"));

    assertThat(configs()).isEmpty();
    assertThat(made("secret")).isEqualTo(1);
  }

  @Tag("ci")
  @Test
  void theUsersOwnBucketIsNeitherChangedNorDeleted() {
    s3().createBucket(r ->
            r.bucket(BUCKET).createBucketConfiguration(c -> c.locationConstraint("eu-central-1")))
        .join();
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());

    assertThatThrownBy(() -> s3().getBucketPolicy(r -> r.bucket(BUCKET)).join())
        .hasMessageContaining("policy does not exist");
    run.delete();
    assertThat(live()).extracting(LedgerEntry::id).containsExactly(BUCKET);
  }

  @Tag("ci")
  @Test
  void bestEffortLetsAMachineGoThoughItsObjectMayNotBeDeleted() {
    AWSCluster cluster = withBucket();
    cluster.getSpec().s3Bucket.bestEffortDeleteObjects = true;
    ProviderRun run = provisioned(cluster, AwsFixture.template());
    assertThat(boots(run)).isTrue();
    faults(
        new Fault(
            "s3:DeleteObject",
            Fault.Kind.ERROR,
            null,
            0,
            null,
            0,
            403,
            "AccessDenied",
            null,
            null));

    run.deprovision("w-0");

    run.until("it is gone", () -> run.machines().isEmpty());
    assertThat(configs()).hasSize(1);
  }
}
