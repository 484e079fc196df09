package io.clusterapi.aws;

import static io.clusterapi.aws.AwsIgnitionFixture.BUCKET;
import static io.clusterapi.aws.AwsIgnitionFixture.PROFILE;
import static io.clusterapi.aws.AwsIgnitionFixture.withBucket;
import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartRequest.Verb;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.services.s3.S3AsyncClient;

/** A second cluster names the bucket of the cluster default/demo. */
@Tag("ci")
class SharedBucketTest extends OnSimulator<AwsIgnitionFixture> {
  private static final String MARKS = "cluster-api/owners/";
  private static final String SECOND = "uid-of-second";
  private static final String PART = "bucket-" + BUCKET;
  private static final List<String> OWN_GRANTS =
      List.of(
          PROFILE + " namespaces/default/control-plane/*", PROFILE + " namespaces/default/node/*");

  SharedBucketTest() {
    super(new AwsIgnitionFixture());
  }

  @Test
  void anotherNamespaceIsRefusedAndChangesNothing() throws Exception {
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());

    assertThatThrownBy(() -> second(run, "other", Verb.ENSURE))
        .hasMessageContaining("spec.s3Bucket.name")
        .hasMessageContaining("another namespace");
    second(run, "other", Verb.DELETE);

    assertThat(grants()).hasSameElementsAs(OWN_GRANTS);
    run.delete();
  }

  @Test
  void aClusterOfTheSameNamespaceAddsItsRolesUntilItLeaves() throws Exception {
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());

    second(run, "default", Verb.ENSURE);
    assertThat(grants()).containsAll(OWN_GRANTS).contains("second namespaces/default/node/*");

    second(run, "default", Verb.DELETE);
    assertThat(grants()).hasSameElementsAs(OWN_GRANTS);
    run.delete();
  }

  @Test
  void aBucketThatOutlivesItsLastClusterGrantsNothing() throws Exception {
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());
    put("left-by-a-user");

    run.deleteCluster();
    run.until("the cluster is gone", run::gone);

    assertThat(grants()).isEmpty();

    int writes = cloud.simulator().faults().calls().get("s3:PutBucketPolicy");
    second(run, "default", Verb.DELETE);
    assertThat(cloud.simulator().faults().calls())
        .as("a former owner leaves the policy of a bucket without marks")
        .containsEntry("s3:PutBucketPolicy", writes);
  }

  @Test
  void namespacesThatSharedABucketInRelease03KeepItAndReadOnlyTheirOwnNewConfigs()
      throws Exception {
    ProviderRun run = provisioned(withBucket(), AwsFixture.template());
    String uid = run.clusterObject().getMetadata().getUid();
    put(MARKS + uid);
    put(MARKS + SECOND);
    String old =
        run.snapshot().memories().get(uid).replaceAll(",?\\\\?\"prefix\\\\?\":\\\\?\"[^\"]*\"", "");
    run.snapshot().store(new Effect.Remember(run.clusterObject(), Mapper.json().readTree(old)));
    assertThat(run.clusterParts().get(PART).toString()).doesNotContain("prefix");
    assertThatThrownBy(() -> configure(run, "third", "uid-of-third", Verb.ENSURE))
        .hasMessageContaining("same namespace, because an earlier release did not record it");

    run.restart();
    run.provision("w-0", false, "");
    run.until("it runs", () -> run.provisioned("w-0"));
    second(run, "other", Verb.UPDATE);
    run.provision("w-1", false, "");
    run.until("it runs", () -> run.provisioned("w-1"));

    assertThat(grants())
        .containsAll(OWN_GRANTS)
        .contains(PROFILE + " node/*", "second namespaces/other/node/*")
        .noneMatch(grant -> grant.startsWith("second namespaces/default/"));
    assertThat(run.machineParts("w-1").get(PartKinds.KEY_IGNITION).id())
        .startsWith(BUCKET + "/namespaces/default/node/w-1-");
    second(run, "other", Verb.DELETE);
    run.delete();
  }

  private void second(ProviderRun run, String namespace, Verb verb) {
    configure(run, namespace, SECOND, verb);
  }

  /** Runs an operation of another cluster, whose nodes have the role "second". */
  private void configure(ProviderRun run, String namespace, String uid, Verb verb) {
    PartDriver driver =
        fixture.drivers(run.surroundings()).stream()
            .filter(one -> one.kind().equals(PartKinds.BUCKET))
            .findFirst()
            .orElseThrow();
    String parameters =
        """
        {"name":"%s","role":"owners","readers":{"node":["second"]},"tags":{"Name":"second"},"prefix":"namespaces/%s/"}\
        """
            .formatted(BUCKET, namespace);
    PartOwner owner = new PartOwner(uid, "AWSCluster", namespace, "second", "second");
    PartTry attempt =
        new PartTry(
            new ClusterKey(namespace, "second"),
            new PartRequest(
                verb,
                owner,
                AwsFixture.ACCOUNT,
                PART,
                PartKinds.BUCKET,
                null,
                parameters,
                Map.of(),
                false,
                1,
                false),
            "token",
            1);
    String id = BUCKET + "/" + MARKS + uid;
    (verb == Verb.DELETE ? driver.delete(attempt, id) : driver.configure(attempt, id))
        .await()
        .atMost(PATIENCE);
  }

  /** Each role of the bucket's policy with the keys that it may read. */
  private List<String> grants() throws JsonProcessingException {
    return Mapper.json()
        .readTree(s3().getBucketPolicy(r -> r.bucket(BUCKET)).join().policy())
        .path("Statement")
        .valueStream()
        .filter(statement -> statement.path("Effect").asText().equals("Allow"))
        .map(statement ->
            statement.at("/Principal/AWS").asText().replaceFirst(".*:role/", "")
                + " "
                + statement.path("Resource").asText().replaceFirst("[^/]*/", ""))
        .toList();
  }

  /** Writes an empty object, which is also the mark of release 0.3. */
  private void put(String key) {
    s3().putObject(r -> r.bucket(BUCKET).key(key), AsyncRequestBody.empty()).join();
  }

  private S3AsyncClient s3() {
    return fixture.clients(cloud.simulator()).s3(AwsFixture.ACCOUNT);
  }
}
