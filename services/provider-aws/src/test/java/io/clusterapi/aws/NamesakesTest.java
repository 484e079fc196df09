package io.clusterapi.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.ReuseCases;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.elasticloadbalancing.ElasticLoadBalancingAsyncClient;

/** Another owner in the same account has a resource with the name that a user chose. */
@Tag("ci")
class NamesakesTest extends OnSimulator<EksFixture> {
  private static final String HOME = "eu-central-1";
  private static final String ABROAD = "eu-west-1";
  private static final String TOKEN = "are tied to the name and not to the region";

  NamesakesTest() {
    super(new EksFixture());
  }

  private static AWSManagedControlPlane plane(String region) {
    AWSManagedControlPlane plane = EksFixture.controlPlane("demo", "");
    plane.getSpec().region = region;
    return plane;
  }

  private static AWSCluster classic() {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = "classic";
    return cluster;
  }

  @Test
  void aSecondPlaneWithTheSameNamespaceAndNameBuildsNoSecondNetwork() {
    provisioned(AwsFixture.oneZone(), AwsFixture.template());
    ProviderRun second = run(AwsFixture.oneZone(), AwsFixture.template());

    untilSaid(second, "default-demo-apiserver", "spec.controlPlaneLoadBalancer.name");

    assertThat(second.surroundings().judge().left()).isEmpty();
    second.delete();
  }

  @Test
  void theNextClassicLoadBalancerOfThatNameIsNotHarmed() {
    try (AwsFixture withClassic =
        new AwsFixture() {
          @Override
          public List<HasMetadata> declared() {
            return List.of(classic(), template());
          }
        }) {
      ReuseCases.withMachines(withClassic);
    }
  }

  @Test
  void anEksNameThatIsTakenInTheRegionStopsBeforeTheNetwork() {
    provisioned(plane(HOME), AwsFixture.template());
    ProviderRun second = run(plane(HOME), AwsFixture.template());

    untilSaid(second, "spec.eksClusterName", "already has a cluster");

    assertThat(second.surroundings().judge().left()).isEmpty();
  }

  @Test
  void anEksNameOfAnotherNamespaceIsRefusedInEveryRegionOfItsAccount() {
    provisioned(plane(HOME), AwsFixture.template());
    fixture.regionsOfNamesakes = Set.of(HOME);
    ProviderRun second = run(plane(ABROAD), AwsFixture.template());

    untilSaid(second, "spec.eksClusterName", TOKEN);

    assertThat(second.surroundings().judge().left()).isEmpty();
  }

  @Test
  void anEksNameThatIsTakenWhileTheNetworkIsBuiltGetsNoCluster() {
    ProviderRun second = run(plane(ABROAD), AwsFixture.template());
    second.until("its network is begun", () -> second.clusterParts().containsKey("vpc"));
    provisioned(plane(HOME), AwsFixture.template());
    fixture.regionsOfNamesakes = Set.of(HOME);

    untilSaid(second, "spec.eksClusterName", TOKEN);

    assertThat(made("eks-cluster")).isEqualTo(1);
  }

  @Test
  void anEksNameThatAnotherNamespaceUsesInAnotherAccountIsFree() {
    fixture.regionsOfNamesakes = Set.of(ABROAD);

    provisioned(plane(HOME), AwsFixture.template()).delete();
  }

  /** As after a change of spec.identityRef: the credentials do not show the object's cluster. */
  @Test
  void noTokenIsSignedWithCredentialsThatDoNotShowTheOwnCluster() {
    ProviderRun run = provisioned(plane(HOME), AwsFixture.template());
    PartState part = run.clusterParts().get(EksKinds.KEY_KUBECONFIG);
    PartTry elsewhere =
        attempt(
            run,
            PartOwner.of(run.clusterObject(), "default_demo"),
            new Account(ABROAD, AwsFixture.ACCOUNT.identity()),
            part);

    assertThatThrownBy(
            () -> driver(run, part).configure(elsewhere, part.id()).await().indefinitely())
        .hasMessageContaining("spec.identityRef");
  }

  @Test
  void aFormerOwnerDeletesNoAddonOfTheNextClusterOfThatName() {
    ProviderRun run = provisioned(fixture.declared().getFirst(), AwsFixture.template());
    run.until("the add-on is ready", () -> isReady(run, "addon-vpc-cni"));
    PartState addon = run.clusterParts().get("addon-vpc-cni");
    PartOwner former = new PartOwner("former", "AWSManagedControlPlane", "other", "demo", "demo");

    driver(run, addon)
        .delete(attempt(run, former, AwsFixture.ACCOUNT, addon), addon.id())
        .await()
        .indefinitely();

    assertThat(cloud.simulator().faults().calls()).doesNotContainKey("eks:DeleteAddon");
  }

  @Test
  void aFormerOwnerNeitherChangesNorDeletesTheNextClassicLoadBalancerOfThatName() {
    ProviderRun first = provisioned(classic(), AwsFixture.template());
    PartState balancer = first.clusterParts().get(PartKinds.KEY_LOAD_BALANCER);
    elb().deleteLoadBalancer(r -> r.loadBalancerName(balancer.id())).join();
    ProviderRun second = provisioned(classic(), AwsFixture.template());
    var theirs = elb().describeLoadBalancers().join().loadBalancerDescriptions();

    PartTry deletion =
        attempt(first, PartOwner.of(first.clusterObject(), "demo"), AwsFixture.ACCOUNT, balancer);
    driver(first, balancer).delete(deletion, balancer.id()).await().indefinitely();
    first.during(Duration.ofMinutes(12));

    assertThat(elb().describeLoadBalancers().join().loadBalancerDescriptions()).isEqualTo(theirs);
    assertThat(first.clusterParts().get(balancer.key()).id()).isNull();
    assertThat(second.complaints()).isEmpty();
  }

  private static boolean isReady(ProviderRun run, String key) {
    return run.clusterParts().containsKey(key) && run.clusterParts().get(key).ready();
  }

  private PartDriver driver(ProviderRun run, PartState part) {
    return fixture.drivers(run.surroundings()).stream()
        .filter(driver -> driver.kind().equals(part.kind()))
        .findFirst()
        .orElseThrow();
  }

  private static PartTry attempt(
      ProviderRun run, PartOwner owner, Account account, PartState part) {
    return new PartTry(
        run.snapshot().key(),
        new PartRequest(
            PartRequest.Verb.UPDATE,
            owner,
            account,
            part.key(),
            part.kind(),
            part.id(),
            part.parameters(),
            Map.of(),
            false,
            part.serial() + 1,
            false),
        "token",
        1);
  }

  private ElasticLoadBalancingAsyncClient elb() {
    return fixture.clients(cloud.simulator()).classic(AwsFixture.ACCOUNT);
  }
}
