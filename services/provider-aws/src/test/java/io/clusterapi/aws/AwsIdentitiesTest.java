package io.clusterapi.aws;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterControllerIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterControllerIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterStaticIdentitySpec;
import io.clusterapi.model.infrastructure.aws.AWSIdentityReference;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AllowedNamespaces;
import io.clusterapi.provider.contract.AccountCases;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.SimulatedCloud;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;

/**
 * The identities with which clusters are built. The simulator takes an access key of 12 digits for
 * the number of its account.
 */
class AwsIdentitiesTest {
  private static final String ASSUME = "sts:AssumeRole";
  private static final Account BUILDER =
      new Account("eu-central-1", "AWSClusterRoleIdentity/builder");

  private final AwsFixture fixture = new AwsFixture();
  private SimulatedCloud cloud;

  @BeforeEach
  void start() {
    cloud = new SimulatedCloud(fixture);
  }

  @AfterEach
  void stop() {
    fixture.close();
    cloud.close();
  }

  @Test
  void aClusterOfAStaticIdentityIsBuiltWithTheKeysOfItsSecret() {
    fixture.identities.keys("team", "111122223333");
    ProviderRun run = run(cluster("AWSClusterStaticIdentity", "team"), keys("team", everywhere()));
    run.create();
    assertThat(accounts(run)).containsOnly("111122223333");
    run.delete();
  }

  @Test
  void missingKeysAreNamedAndUsedOnceTheyExist() {
    ProviderRun run = run(cluster("AWSClusterStaticIdentity", "team"), keys("team", everywhere()));
    run.until(
        "the message appears",
        () ->
            run.complaints().stream()
                .anyMatch(text -> text.contains("Secret capa-system/team, found no such Secret")));
    assertThat(run.surroundings().judge().left()).isEmpty();
    fixture.identities.keys("team", "111122223333");
    fixture.identitiesChanged();
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.delete();
  }

  @Test
  void anInstanceThatOtherKeysTemporarilyHidIsDeletedWithItsMachine() {
    fixture.identities.keys("team", "111122223333");
    ProviderRun run = run(cluster("AWSClusterStaticIdentity", "team"), keys("team", everywhere()));
    run.create();
    run.during(Duration.ofMinutes(11));
    String host = run.machineParts("w-0").get("instance").id();

    keysOf("222233334444");
    run.until("it says why", () -> AccountCases.findMismatch(run).isPresent());
    assertThat(run.machineParts("w-0").get("instance").id()).isEqualTo(host);
    keysOf("111122223333");
    run.deprovision("w-0");
    run.until("the machine is gone", () -> !run.machines().contains("w-0"));
    assertThat(run.surroundings().judge().left())
        .extracting(entry -> entry.id())
        .doesNotContain(host);
    run.delete();
  }

  @Test
  void otherKeysMakeNoSecondNetworkInTheirAccount() {
    fixture.identities.keys("team", "111122223333");
    ProviderRun run = run(cluster("AWSClusterStaticIdentity", "team"), keys("team", everywhere()));
    run.create();
    run.during(Duration.ofMinutes(11));
    String vpc = run.clusterParts().get("vpc").id();

    keysOf("222233334444");
    run.until("it says why", () -> AccountCases.findMismatch(run).isPresent());
    assertThat(AccountCases.findMismatch(run).orElseThrow())
        .contains(
            "Secret capa-system/team", "AWS account 222233334444", "AWS account 111122223333");
    run.during(Duration.ofMinutes(1));
    assertThat(accounts(run)).containsOnly("111122223333");
    keysOf("111122223333");
    run.until("it is seen again", () -> AccountCases.findMismatch(run).isEmpty());
    assertThat(run.clusterParts().get("vpc").id()).isEqualTo(vpc);
    run.delete();
  }

  private void keysOf(String account) {
    fixture.identities.keys("team", account);
    fixture.identitiesChanged();
  }

  /** A service reads identities from its database on the thread that makes the calls. */
  @Test
  void aCallNeverWaitsForCredentialsOnTheThreadThatFetchesThem() throws Exception {
    fixture.identities.keys("hub", "111122223333");
    declare(role("middle", "333344445555", everywhere(), "AWSClusterStaticIdentity", "hub"));
    declare(role("builder", "222233334444", everywhere(), "AWSClusterRoleIdentity", "middle"));
    ExecutorService loop = Executors.newSingleThreadExecutor();
    fixture.identities.readOn(loop);
    PartDriver network =
        fixture.drivers(run(AwsFixture.oneZone(), AwsFixture.template()).surroundings()).stream()
            .filter(driver -> driver.kind().equals(PartKinds.VPC))
            .findFirst()
            .orElseThrow();
    PartWatchRequest vpc =
        new PartWatchRequest(
            BUILDER,
            PartKinds.VPC,
            "uid",
            "vpc",
            "vpc-0a11",
            PartPhase.READY,
            Map.of(),
            "",
            Map.of(),
            0);
    try {
      assertThat(
              loop.submit(() ->
                      network.observe(vpc.account(), List.of(vpc)).subscribeAsCompletionStage())
                  .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                  .get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .hasSize(1);
    } finally {
      loop.shutdownNow();
    }
  }

  @Test
  void aClusterIsBuiltInTheAccountOfTheLastRoleOfTheChain() {
    fixture.identities.keys("hub", "111122223333");
    ProviderRun run =
        run(
            cluster("AWSClusterRoleIdentity", "builder"),
            role("builder", "222233334444", everywhere(), "AWSClusterRoleIdentity", "middle"),
            role("middle", "333344445555", everywhere(), "AWSClusterStaticIdentity", "hub"),
            keys("hub", everywhere()));
    run.create();
    assertThat(accounts(run)).containsOnly("222233334444");
    assertThat(assumed()).as("sessions asked for").isEqualTo(2);
    run.restart();
    run.delete();
  }

  @Test
  void aRoleGetsItsExternalId() {
    AWSClusterRoleIdentity role = role("builder", "222233334444", everywhere(), null, null);
    role.getSpec().roleARN = "arn:aws:iam::222233334444:role/external-4711/builder";
    ProviderRun refused = run(cluster("AWSClusterRoleIdentity", "builder"), role);
    refused.until(
        "the message appears",
        () ->
            refused.complaints().stream()
                .anyMatch(text -> text.contains("AssumeRole for AWSClusterRoleIdentity builder")));
    role.getSpec().externalID = "4711";
    fixture.identitiesChanged();
    refused.until("the cluster is provisioned", () -> refused.cluster().getProvisioned());
    assertThat(accounts(refused)).containsOnly("222233334444");
    refused.delete();
  }

  @Test
  void allCallsShareASessionUntilShortlyBeforeItsEnd() {
    declare(role("builder", "222233334444", everywhere(), null, null));
    CompletableFuture.allOf(
            IntStream.range(0, 20)
                .mapToObj(_ -> call(Ec2AsyncClient::describeVpcs))
                .toArray(CompletableFuture[]::new))
        .join();
    assertThat(assumed()).as("for 20 calls at once").isEqualTo(1);
    // Sessions last an hour unless durationSeconds says otherwise.
    fixture.clock.advance(Duration.ofMinutes(54));
    call(Ec2AsyncClient::describeVpcs).join();
    assertThat(assumed()).as("after 54 minutes").isEqualTo(1);
    fixture.clock.advance(Duration.ofMinutes(2));
    call(Ec2AsyncClient::describeVpcs).join();
    assertThat(assumed()).as("after 56 minutes").isEqualTo(2);
  }

  @Test
  void aChangedRoleIsAssumedAgain() {
    AWSClusterRoleIdentity role = role("builder", "222233334444", everywhere(), null, null);
    declare(role);
    call(ec2 -> ec2.createVpc(r -> r.cidrBlock("10.0.0.0/16"))).join();
    role.getSpec().roleARN = "arn:aws:iam::333344445555:role/builder";
    fixture.identitiesChanged();
    assertThat(call(Ec2AsyncClient::describeVpcs).join().vpcs())
        .as("networks of the new account")
        .noneMatch(vpc -> vpc.cidrBlock().equals("10.0.0.0/16"));
  }

  @Test
  void anIdentityServesOnlyTheNamespacesItAllows() {
    refuses(
        "AWSClusterStaticIdentity team does not allow the namespace default",
        cluster("AWSClusterStaticIdentity", "team"),
        keys("team", null));
    refuses(
        "AWSClusterStaticIdentity hub does not allow the namespace default",
        cluster("AWSClusterRoleIdentity", "builder"),
        role("builder", "222233334444", everywhere(), "AWSClusterStaticIdentity", "hub"),
        keys("hub", namespaces("others")));
    refuses(
        "AWSClusterControllerIdentity default does not allow the namespace default",
        cluster("AWSClusterRoleIdentity", "builder"),
        role("builder", "222233334444", namespaces("default"), null, null),
        own(namespaces("others")));
  }

  @Test
  void aMissingIdentityIsNamed() {
    refuses(
        "The cluster needs AWSClusterRoleIdentity builder to call AWS, but that identity does not exist",
        cluster("AWSClusterRoleIdentity", "builder"));
    refuses(
        "The cluster needs AWSClusterStaticIdentity hub to call AWS, but that identity does not exist",
        cluster("AWSClusterRoleIdentity", "builder"),
        role("builder", "222233334444", everywhere(), "AWSClusterStaticIdentity", "hub"));
  }

  @Test
  void rolesThatReferToEachOtherAreRefused() {
    HasMetadata builder =
        role("builder", "222233334444", everywhere(), "AWSClusterRoleIdentity", "middle");
    HasMetadata middle =
        role("middle", "333344445555", everywhere(), "AWSClusterRoleIdentity", "builder");
    refuses(
        "AWSClusterRoleIdentity builder is its own source identity",
        cluster("AWSClusterRoleIdentity", "builder"),
        builder,
        middle);
    assertThat(call(Ec2AsyncClient::describeVpcs))
        .as("a call that is made all the same")
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withMessageContaining("forms a cycle");
  }

  @Test
  void anIdentityThatNoLongerAllowsTheNamespaceMakesNoMachine() {
    fixture.identities.keys("team", "111122223333");
    AWSClusterStaticIdentity identity = keys("team", everywhere());
    ProviderRun run = run(cluster("AWSClusterStaticIdentity", "team"), identity);
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.edit(
        run.object(AWSClusterStaticIdentity.class, "team"),
        next -> next.getSpec().allowedNamespaces = null);
    run.provision("cp-0", true, "");
    run.until(
        "the machine says so",
        () ->
            run.complaints().stream()
                .anyMatch(text ->
                    text.startsWith("InstanceReady")
                        && text.contains("does not allow the namespace")));
    assertThat(run.surroundings().judge().hosts()).isZero();
    run.delete();
  }

  @Test
  void onlyAnIdentityThatOnceAllowedTheNamespaceDeletes() {
    fixture.identities.keys("team", "111122223333");
    fixture.identities.keys("closed", "111122223333");
    ProviderRun run =
        run(
            cluster("AWSClusterStaticIdentity", "team"),
            keys("team", everywhere()),
            keys("closed", null));
    run.create();
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    pool.start(1);
    pool.untilRunning(1);
    run.edit(
        run.object(AWSClusterStaticIdentity.class, "team"),
        next -> next.getSpec().allowedNamespaces = null);

    waitsForItsIdentity(
        run,
        () -> {
          run.deprovision("w-0");
          pool.change(request -> request.setDiscarded(true));
        });
    run.deprovision("cp-0");
    run.until(
        "the hosts are gone",
        () -> run.machines().isEmpty() && run.snapshot().list(AWSMachinePool.class).isEmpty());
    waitsForItsIdentity(run, run::deleteCluster);

    run.until("the cluster is gone", run::gone);
    assertThat(run.surroundings().judge().left()).isEmpty();
  }

  private void waitsForItsIdentity(ProviderRun run, Runnable deletion) {
    run.edit((AWSCluster) run.clusterObject(), next -> next.getSpec().identityRef.name = "closed");
    var calls = Map.copyOf(cloud.simulator().faults().calls());
    deletion.run();
    run.restart();
    run.during(Duration.ofSeconds(2));
    assertThat(cloud.simulator().faults().calls()).isEqualTo(calls);
    run.edit((AWSCluster) run.clusterObject(), next -> next.getSpec().identityRef.name = "team");
  }

  private void refuses(String message, HasMetadata... declared) {
    ProviderRun run = run(declared);
    run.until(message, () -> run.complaints().stream().anyMatch(text -> text.contains(message)));
    assertThat(run.surroundings().judge().left()).isEmpty();
    run.delete();
  }

  private ProviderRun run(HasMetadata... declared) {
    List<HasMetadata> all = new ArrayList<>(List.of(AwsFixture.template()));
    for (HasMetadata object : declared) {
      if (object instanceof AWSClusterRoleIdentity role) {
        declare(role);
      }
      all.add(object);
    }
    return ProviderRun.of(fixture, cloud, all);
  }

  private void declare(AWSClusterRoleIdentity role) {
    fixture.identities.roles.put(role.getMetadata().getName(), role.getSpec());
  }

  /** Makes a call with the role's credentials. */
  private <T> CompletableFuture<T> call(Function<Ec2AsyncClient, CompletableFuture<T>> call) {
    AwsClients clients = fixture.clients(cloud.simulator());
    return clients
        .prepare(BUILDER)
        .subscribeAsCompletionStage()
        .thenCompose(_ -> call.apply(clients.ec2(BUILDER)));
  }

  private static List<String> accounts(ProviderRun run) {
    return run.surroundings().judge().left().stream()
        .map(entry -> entry.account())
        .distinct()
        .toList();
  }

  private int assumed() {
    Map<String, Integer> calls = cloud.simulator().faults().calls();
    return calls.getOrDefault(ASSUME, 0);
  }

  static AWSCluster cluster(String kind, String identity) {
    AWSCluster cluster = AwsFixture.oneZone();
    cluster.getSpec().identityRef = reference(kind, identity);
    return cluster;
  }

  private static AWSIdentityReference reference(String kind, String name) {
    AWSIdentityReference reference = new AWSIdentityReference();
    reference.kind = kind;
    reference.name = name;
    return reference;
  }

  static AWSClusterStaticIdentity keys(String name, AllowedNamespaces allowed) {
    AWSClusterStaticIdentity identity = new AWSClusterStaticIdentity();
    identity.setMetadata(new ObjectMetaBuilder().withName(name).build());
    identity.setSpec(new AWSClusterStaticIdentitySpec());
    identity.getSpec().secretRef = name;
    identity.getSpec().allowedNamespaces = allowed;
    return identity;
  }

  static AWSClusterRoleIdentity role(
      String name, String account, AllowedNamespaces allowed, String kind, String source) {
    AWSClusterRoleIdentity identity = new AWSClusterRoleIdentity();
    identity.setMetadata(new ObjectMetaBuilder().withName(name).build());
    identity.setSpec(new AWSClusterRoleIdentitySpec());
    identity.getSpec().roleARN = "arn:aws:iam::" + account + ":role/" + name;
    identity.getSpec().allowedNamespaces = allowed;
    identity.getSpec().sourceIdentityRef = kind == null ? null : reference(kind, source);
    return identity;
  }

  private static AWSClusterControllerIdentity own(AllowedNamespaces allowed) {
    AWSClusterControllerIdentity identity = new AWSClusterControllerIdentity();
    identity.setMetadata(new ObjectMetaBuilder().withName("default").build());
    identity.setSpec(new AWSClusterControllerIdentitySpec());
    identity.getSpec().allowedNamespaces = allowed;
    return identity;
  }

  static AllowedNamespaces everywhere() {
    return new AllowedNamespaces();
  }

  private static AllowedNamespaces namespaces(String... names) {
    AllowedNamespaces allowed = new AllowedNamespaces();
    allowed.list = List.of(names);
    return allowed;
  }
}
