package io.clusterapi.aws;

import static io.clusterapi.provider.contract.AccountCases.findMismatch;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.simulator.cloud.Fault;
import io.clusterapi.simulator.cloud.LedgerEntry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Credentials change while the provider runs. An access key of 12 digits names its account. */
@Tag("ci")
class AwsAccountsTest extends OnSimulator<AwsFixture> {
  private static final String OWN = "123456789012";
  private static final String OTHER = "222233334444";
  private static final String STS = "sts:GetCallerIdentity";

  AwsAccountsTest() {
    super(new AwsFixture());
  }

  @Test
  void newKeysOfTheSameAccountCostOneCall() {
    ProviderRun run = created();
    run.during(Duration.ofMinutes(20));
    assertThat(calls(STS)).isEqualTo(1);

    useKey(run, "AKIAROTATED");
    run.provision("w-1", false, "");
    run.until("it is provisioned", () -> run.provisioned("w-1") || findMismatch(run).isPresent());

    assertThat(findMismatch(run)).isEmpty();
    assertThat(calls(STS)).isEqualTo(2);
    run.delete();
  }

  @Test
  void aCorrectedIdentityRefAlsoServesTheWaitingOperations() {
    ProviderRun run = created();
    fixture.identities.keys("other", OTHER);
    run.snapshot().add(AwsIdentitiesTest.keys("other", AwsIdentitiesTest.everywhere()));

    useIdentity(run, "other");
    run.provision("w-1", false, "");
    run.deprovision("w-0");
    run.during(Duration.ofMinutes(2));
    assertThat(findMismatch(run)).isPresent();
    assertThat(run.machines()).contains("w-0");
    useIdentity(run, "team");

    run.until("it is replaced", () -> run.provisioned("w-1") && !run.machines().contains("w-0"));
    assertThat(findMismatch(run)).isEmpty();
    deleteWithoutTraceElsewhere(run);
  }

  /** The provider reads the bootstrap data after its search, and before it creates the secret. */
  @Test
  void keysThatChangeBetweenTwoCallsOfAnOperationCreateNothing() {
    AtomicBoolean armed = new AtomicBoolean();
    try (AwsFixture switching =
        new AwsFixture() {
          @Override
          BootstrapData bootstrapData(Surroundings around) {
            return (namespace, name) ->
                around
                    .bootstrapData()
                    .read(namespace, name)
                    .invoke(() -> {
                      if (armed.getAndSet(false)) {
                        identities.keys("team", OTHER);
                        identitiesChanged();
                      }
                    });
          }
        }) {
      ProviderRun run = declare(switching, OWN);
      run.create();
      armed.set(true);
      run.provision("w-1", false, "");
      run.until("it says why", () -> findMismatch(run).isPresent());

      switching.identities.keys("team", OWN);
      switching.identitiesChanged();
      run.until("it is provisioned", () -> run.provisioned("w-1"));
      deleteWithoutTraceElsewhere(run);
    }
  }

  @Test
  void aClusterWithoutResourcesMayChangeItsAccount() {
    ProviderRun run = declare(fixture, OTHER);
    faults(denied("ec2:Create*"), denied("ec2:Allocate*"));
    untilSaid(run, "UnauthorizedOperation");
    run.during(Duration.ofMinutes(1));

    faults();
    useKey(run, OWN);

    run.create();
    deleteWithoutTraceElsewhere(run);
  }

  @Test
  void withoutStsTheResourcesProveTheAccount() {
    ProviderRun run = declare(fixture, OWN);
    faults(denied(STS));
    run.create();

    useKey(run, OTHER);
    run.deprovision("w-0");
    run.until("it says why", () -> findMismatch(run).isPresent());
    useKey(run, "AKIAROTATED");

    deleteWithoutTraceElsewhere(run);
  }

  @Test
  void aLastingMismatchCostsFewCalls() {
    ProviderRun run = created();
    useKey(run, OTHER);
    run.provision("w-1", false, "");
    run.during(Duration.ofMinutes(20));
    int before = calls("ec2:DescribeAddresses");

    run.during(Duration.ofHours(1));

    assertThat(calls("ec2:DescribeAddresses") - before).isBetween(1, 6);
  }

  private ProviderRun declare(AwsFixture provider, String key) {
    provider.identities.keys("team", key);
    return ProviderRun.of(
        provider,
        cloud,
        List.of(
            AwsIdentitiesTest.cluster("AWSClusterStaticIdentity", "team"),
            AwsFixture.template(),
            AwsIdentitiesTest.keys("team", AwsIdentitiesTest.everywhere())));
  }

  private ProviderRun created() {
    ProviderRun run = declare(fixture, OWN);
    run.create();
    return run;
  }

  private void useKey(ProviderRun run, String key) {
    fixture.identities.keys("team", key);
    run.credentialsChanged("Secret capa-system/team");
  }

  private static void useIdentity(ProviderRun run, String name) {
    run.edit((AWSCluster) run.clusterObject(), next -> next.getSpec().identityRef.name = name);
  }

  private void deleteWithoutTraceElsewhere(ProviderRun run) {
    assertThat(cloud.simulator().ledger().all()).extracting(LedgerEntry::account).containsOnly(OWN);
    run.delete();
  }

  private int calls(String action) {
    return cloud.simulator().faults().calls().getOrDefault(action, 0);
  }

  private static Fault denied(String action) {
    return new Fault(
        action, Fault.Kind.ERROR, null, 0, null, 0, 403, "UnauthorizedOperation", null, null);
  }
}
