package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.provider.contract.BrokenProvider;
import io.clusterapi.provider.contract.ContractMutations;
import io.clusterapi.provider.contract.Family;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.driver.Absences;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;

/** Idempotency tokens that AWS has already seen with other parameters. */
class AwsTokensTest extends OnSimulator<AwsFixture> {
  AwsTokensTest() {
    super(new AwsFixture());
  }

  @Test
  void aMachineRunsThoughItsEarlierRequestStartedNothing() {
    ProviderRun run = withAWorker();
    run.provision("w-1", false, "");
    runWithItsToken(run, List.of(tag("by", "hand")));
    Instant asked = run.now();
    run.until("it runs", () -> run.provisioned("w-1"));
    assertThat(Duration.between(asked, run.now()))
        .as("looked for before a second one is started")
        .isGreaterThanOrEqualTo(Absences.NEVER_MADE_AFTER);
    assertThat(made("instance")).as("w-0, the one by hand, w-1").isEqualTo(3);
  }

  @Test
  void aMachineReportsThatTheInstanceOfAnEarlierRequestHasEnded() {
    ProviderRun run = withAWorker();
    run.provision("w-1", false, "");
    String uid = run.object(AWSMachine.class, "w-1").getMetadata().getUid();
    String id =
        runWithItsToken(
            run, List.of(tag(AwsTags.OWNER_UID, uid), tag(AwsTags.PART, PartKinds.KEY_INSTANCE)));
    ec2().terminateInstances(r -> r.instanceIds(id)).join();
    untilSaid(run, id, "was terminated, but not by this provider");
    assertThat(count("instance")).isEqualTo(1);
  }

  /** Only AWS takes tokens, so the mutation test on MAAS cannot show this. */
  @org.junit.jupiter.api.Tag("ci")
  @Test
  void theContractFailsAMutantWithANewTokenForEachTry() throws Throwable {
    ContractMutations.assertNoticed(
        new AwsFixture(), Family.LOST_ANSWERS_AND_STALE_READS, BrokenProvider.NO_STABLE_TOKEN);
  }

  private ProviderRun withAWorker() {
    ProviderRun run = provisioned(AwsFixture.oneZone(), AwsFixture.template());
    run.provision("w-0", false, "");
    run.until("a worker runs", () -> run.provisioned("w-0"));
    return run;
  }

  private String runWithItsToken(ProviderRun run, List<Tag> tags) {
    String uid = run.object(AWSMachine.class, "w-1").getMetadata().getUid();
    String other = run.machineParts("w-0").get(PartKinds.KEY_INSTANCE).id();
    String image =
        ec2()
            .describeInstances(r -> r.instanceIds(other))
            .join()
            .reservations()
            .getFirst()
            .instances()
            .getFirst()
            .imageId();
    String subnet = run.clusterParts().get("subnet-private-" + AwsFixture.ZONE).id();
    return ec2()
        .runInstances(r ->
            r.clientToken(ChildNames.token(uid, PartKinds.KEY_INSTANCE, "0"))
                .imageId(image)
                .subnetId(subnet)
                .instanceType("t3.large")
                .minCount(1)
                .maxCount(1)
                .tagSpecifications(
                    TagSpecification.builder()
                        .resourceType(ResourceType.INSTANCE)
                        .tags(tags)
                        .build()))
        .join()
        .instances()
        .getFirst()
        .instanceId();
  }

  private static Tag tag(String key, String value) {
    return Tag.builder().key(key).value(value).build();
  }

  private Ec2AsyncClient ec2() {
    return fixture.clients(cloud.simulator()).ec2(AwsFixture.ACCOUNT);
  }
}
