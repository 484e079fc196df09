package io.clusterapi.aws;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;

import io.clusterapi.aws.cloud.AwsDrivers;
import io.clusterapi.aws.cloud.AwsHostInventory;
import io.clusterapi.aws.cloud.AwsInheritance;
import io.clusterapi.aws.cloud.client.AwsAccountProbe;
import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsClients;
import io.clusterapi.aws.cloud.client.AwsSettings;
import io.clusterapi.aws.cloud.instance.AwsImageSource;
import io.clusterapi.aws.planning.AwsTags;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentity;
import io.clusterapi.model.infrastructure.aws.AWSClusterSpec;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachinePool;
import io.clusterapi.model.infrastructure.aws.AWSMachinePoolSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineSpec;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplateSpec;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import io.clusterapi.planning.ManualClock;
import io.clusterapi.provider.contract.LoginFixture;
import io.clusterapi.provider.contract.PoolFixture;
import io.clusterapi.provider.contract.PretendCredentials;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.BootstrapData;
import io.clusterapi.provider.service.ProviderService;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.ec2.Ec2AsyncClient;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2AsyncClient;

/** AWS for the contract suite. */
class AwsFixture implements PoolFixture {
  static final String ZONE = "eu-central-1a";
  static final Account ACCOUNT = new Account("eu-central-1", "default");
  private static final Set<String> HOSTS_OWN = Set.of("volume", "network-interface");

  /** Time in which AWS ends the sessions of roles. */
  final ManualClock clock = new ManualClock(Instant.now());

  final DeclaredIdentities identities = new DeclaredIdentities();
  private volatile boolean credentials = true;
  private volatile String ownKey = "AKIATEST";
  private final PretendCredentials known = new PretendCredentials();
  private URI endpoint;
  private AwsClients clients;

  @Override
  public ProviderService<?, ?, ?> service() {
    return new AwsService();
  }

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    return AwsDrivers.all(
        new AwsCalls(clients(around.simulator()), around.limiter()),
        bootstrapData(around),
        around.blocking(),
        SteadyClock.with(around.clock()));
  }

  BootstrapData bootstrapData(Surroundings around) {
    return around.bootstrapData();
  }

  /** The address of all AWS services. */
  URI address(Simulator simulator) {
    return simulator.uri();
  }

  ImageSource images(Surroundings around) {
    return new AwsImageSource(new AwsCalls(clients(around.simulator()), around.limiter()));
  }

  HostInventory inventory(Surroundings around) {
    return new AwsHostInventory(new AwsCalls(clients(around.simulator()), around.limiter()));
  }

  @Override
  public Inheritance inheritance(Surroundings around) {
    return new AwsInheritance(new AwsCalls(clients(around.simulator()), around.limiter()));
  }

  AwsClients clients(Simulator simulator) {
    if (!address(simulator).equals(endpoint)) {
      close();
      endpoint = address(simulator);
      Optional<URI> none = Optional.empty();
      clients =
          new AwsClients(
              new AwsSettings(Optional.of(endpoint), none, none, none, none, none, CALL_TIMEOUT),
              this::resolve,
              identities,
              known.restart(),
              HttpClients.DIRECT,
              clock);
    }
    return clients;
  }

  private AwsCredentials resolve() {
    if (!credentials) {
      throw SdkClientException.create("Unable to load credentials from any of the providers");
    }
    return AwsBasicCredentials.create(ownKey, "secret");
  }

  @Override
  public AccountProbe accounts(Surroundings around) {
    return new AwsAccountProbe(
        new AwsCalls(clients(around.simulator()), around.limiter()), around.clock());
  }

  @Override
  public List<HasMetadata> declared() {
    return List.of(oneZone(), template());
  }

  static AWSCluster oneZone() {
    AWSCluster cluster = cluster();
    cluster.getSpec().network = new NetworkSpec();
    cluster.getSpec().network.vpc = new NetworkSpec.VPCSpec();
    cluster.getSpec().network.vpc.availabilityZoneUsageLimit = 1;
    return cluster;
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    return Optional.of(List.of(cluster(), template()));
  }

  /** As in the template of upstream's quick start. */
  static AWSCluster cluster() {
    AWSCluster cluster = new AWSCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withName(NAME).build());
    cluster.setSpec(new AWSClusterSpec());
    cluster.getSpec().region = "eu-central-1";
    cluster.getSpec().sshKeyName = "default";
    cluster.getSpec().controlPlaneLoadBalancer = new AWSLoadBalancerSpec();
    cluster.getSpec().controlPlaneLoadBalancer.loadBalancerType = "nlb";
    cluster.getSpec().controlPlaneLoadBalancer.healthCheckProtocol = "HTTPS";
    return cluster;
  }

  static AWSMachineTemplate template() {
    AWSMachineTemplate template = new AWSMachineTemplate();
    template.setMetadata(new ObjectMetaBuilder().withName(NAME).build());
    template.setSpec(new AWSMachineTemplateSpec());
    template.getSpec().template = new AWSMachineTemplateSpec.Template();
    template.getSpec().template.spec = new AWSMachineSpec();
    template.getSpec().template.spec.instanceType = "m5.large";
    template.getSpec().template.spec.sshKeyName = "default";
    template.getSpec().template.spec.iamInstanceProfile =
        "control-plane.cluster-api-provider-aws.sigs.k8s.io";
    return template;
  }

  /** As in upstream's flavor machinepool. */
  static AWSMachinePool pool(String name) {
    AWSMachinePool pool = new AWSMachinePool();
    pool.setMetadata(new ObjectMetaBuilder().withName(name).build());
    pool.setSpec(new AWSMachinePoolSpec());
    pool.getSpec().minSize = 1;
    pool.getSpec().maxSize = 10;
    pool.getSpec().availabilityZones = List.of(ZONE);
    pool.getSpec().awsLaunchTemplate = new AWSMachinePoolSpec.LaunchTemplate();
    pool.getSpec().awsLaunchTemplate.instanceType = "m5.large";
    pool.getSpec().awsLaunchTemplate.iamInstanceProfile =
        "nodes.cluster-api-provider-aws.sigs.k8s.io";
    return pool;
  }

  @Override
  public HasMetadata declarePool(String name) {
    return pool(name);
  }

  @Override
  public List<String> creatingCalls() {
    return List.of("ec2:CreateLaunchTemplate", "autoscaling:CreateAutoScalingGroup");
  }

  @Override
  public List<String> changingCalls() {
    return Stream.concat(
            creatingCalls().stream(),
            Stream.of(
                "ec2:CreateLaunchTemplateVersion",
                "ec2:DeleteLaunchTemplateVersions",
                "ec2:DeleteLaunchTemplate",
                "autoscaling:UpdateAutoScalingGroup",
                "autoscaling:SuspendProcesses",
                "autoscaling:TerminateInstanceInAutoScalingGroup",
                "autoscaling:DeleteAutoScalingGroup"))
        .toList();
  }

  @Override
  public List<String> readingCalls() {
    return List.of(
        "ec2:DescribeLaunchTemplates",
        "ec2:DescribeLaunchTemplateVersions",
        "ec2:DescribeInstances",
        "autoscaling:DescribeAutoScalingGroups");
  }

  @Override
  public String resizingCall() {
    return "autoscaling:UpdateAutoScalingGroup";
  }

  @Override
  public String releasingCall() {
    return "autoscaling:TerminateInstanceInAutoScalingGroup";
  }

  @Override
  public boolean changes(String call) {
    String action = call.substring(call.indexOf(':') + 1);
    return !action.startsWith("Describe")
        && !action.startsWith("Get")
        && !action.startsWith("List");
  }

  @Override
  public boolean host(LedgerEntry entry) {
    return entry.type().equals("instance")
        && !PartKinds.KEY_BASTION.equals(entry.tags().get(AwsTags.PART));
  }

  @Override
  public Optional<String> mark(LedgerEntry entry) {
    String part = entry.tags().get(AwsTags.PART);
    boolean several = part == null || HOSTS_OWN.contains(entry.type());
    // One machine's bootstrap data may need several secrets.
    return several
        ? Optional.empty()
        : Optional.of(
            entry.type()
                + " "
                + entry.tags().get(AwsTags.OWNER_UID)
                + " "
                + part
                + (entry.type().equals("secret") ? entry.name() : ""));
  }

  /** Registering an instance needs no look before. */
  @Override
  public int callsWithinTry() {
    return 4;
  }

  @Override
  public Set<String> constants() {
    return Set.of("elasticloadbalancing:DescribeTargetHealth");
  }

  @Override
  public List<String> quotas() {
    return List.of("vpc", "subnet", "elastic-ip", "natgateway", "security-group", "instance");
  }

  @Override
  public List<String> renewableParts() {
    return List.of(PartKinds.nat(ZONE), PartKinds.routeTable(false, ZONE), PartKinds.KEY_LISTENER);
  }

  @Override
  public int callsInFlight() {
    return 64;
  }

  @Override
  public Optional<String> requestId() {
    return Optional.of("request-id");
  }

  @Override
  public String hostPart() {
    return PartKinds.KEY_INSTANCE;
  }

  @Override
  public List<String> hostCalls() {
    return List.of("ec2:RunInstances", "ec2:DescribeInstances");
  }

  @Override
  public void credentials(Surroundings around, boolean present) {
    credentials = present;
  }

  @Override
  public PretendCredentials knownCredentials() {
    return known;
  }

  /** Tells the clients that an identity or its Secret has changed. */
  void identitiesChanged() {
    known.changed();
  }

  @Override
  public List<LoginFixture> logins() {
    return List.of(
        new LoginFixture(
            "the provider's own keys",
            "AWS_ACCESS_KEY_ID",
            declared(),
            key -> ownKey = key,
            "AKIATEST",
            "AKIAUNKNOWN"),
        ofIdentity("a static identity", "AWSClusterStaticIdentity"),
        ofIdentity("the source of a role", "AWSClusterRoleIdentity"));
  }

  private LoginFixture ofIdentity(String name, String kind) {
    AWSClusterRoleIdentity role =
        AwsIdentitiesTest.role(
            "team",
            "222233334444",
            AwsIdentitiesTest.everywhere(),
            "AWSClusterStaticIdentity",
            "team");
    identities.roles.put("team", role.getSpec());
    return new LoginFixture(
        name,
        "Secret capa-system/team",
        List.of(
            AwsIdentitiesTest.cluster(kind, "team"),
            template(),
            role,
            AwsIdentitiesTest.keys("team", AwsIdentitiesTest.everywhere())),
        key -> identities.keys("team", key),
        "111122223333",
        "AKIAUNKNOWN");
  }

  @Override
  public List<Drift> drifts() {
    return List.of(
        new Drift(
            "a rule of a security group",
            run -> {
              String group = group(run);
              ec2(run)
                  .authorizeSecurityGroupIngress(r ->
                      r.groupId(group)
                          .ipPermissions(p ->
                              p.ipProtocol("tcp")
                                  .fromPort(23)
                                  .toPort(23)
                                  .ipRanges(range -> range.cidrIp("0.0.0.0/0"))))
                  .join();
            },
            run ->
                ec2(run)
                    .describeSecurityGroups(r -> r.groupIds(group(run)))
                    .join()
                    .securityGroups()
                    .getFirst()
                    .ipPermissions()
                    .stream()
                    .noneMatch(rule -> Integer.valueOf(23).equals(rule.fromPort()))),
        new Drift(
            "the default route",
            run ->
                ec2(run)
                    .deleteRoute(r -> r.routeTableId(table(run)).destinationCidrBlock("0.0.0.0/0"))
                    .join(),
            run ->
                ec2(run)
                    .describeRouteTables(r -> r.routeTableIds(table(run)))
                    .join()
                    .routeTables()
                    .getFirst()
                    .routes()
                    .stream()
                    .anyMatch(route -> "0.0.0.0/0".equals(route.destinationCidrBlock()))),
        new Drift(
            "a host taken from behind the load balancer",
            run ->
                elb(run)
                    .deregisterTargets(r ->
                        r.targetGroupArn(part(run, PartKinds.KEY_TARGET_GROUP))
                            .targets(t -> t.id(host(run))))
                    .join(),
            run ->
                elb(run)
                    .describeTargetHealth(
                        r -> r.targetGroupArn(part(run, PartKinds.KEY_TARGET_GROUP)))
                    .join()
                    .targetHealthDescriptions()
                    .stream()
                    .anyMatch(target -> target.target().id().equals(host(run)))),
        new Drift(
            "the health check of the target group",
            run ->
                elb(run)
                    .modifyTargetGroup(r ->
                        r.targetGroupArn(part(run, PartKinds.KEY_TARGET_GROUP))
                            .healthCheckIntervalSeconds(300))
                    .join(),
            run ->
                elb(run)
                    .describeTargetGroups(
                        r -> r.targetGroupArns(part(run, PartKinds.KEY_TARGET_GROUP)))
                    .join()
                    .targetGroups()
                    .getFirst()
                    .healthCheckIntervalSeconds()
                    .equals(5)),
        new Drift(
            "the security groups of the load balancer",
            run ->
                elb(run)
                    .setSecurityGroups(r ->
                        r.loadBalancerArn(part(run, PartKinds.KEY_LOAD_BALANCER))
                            .securityGroups(group(run)))
                    .join(),
            run ->
                elb(run)
                    .describeLoadBalancers(
                        r -> r.loadBalancerArns(part(run, PartKinds.KEY_LOAD_BALANCER)))
                    .join()
                    .loadBalancers()
                    .getFirst()
                    .securityGroups()
                    .equals(List.of(part(run, PartKinds.group("apiserver-lb"))))));
  }

  private static String part(ProviderRun run, String key) {
    return run.clusterParts().get(key).id();
  }

  private static String host(ProviderRun run) {
    return run.machineParts("cp-0").get(PartKinds.KEY_INSTANCE).id();
  }

  private ElasticLoadBalancingV2AsyncClient elb(ProviderRun run) {
    return clients(run.surroundings().simulator()).loadBalancing(ACCOUNT);
  }

  Instance instance(ProviderRun run, String machine) {
    String id = run.machineParts(machine).get(PartKinds.KEY_INSTANCE).id();
    var answer = ec2(run).describeInstances(r -> r.instanceIds(id)).join();
    return answer.reservations().getFirst().instances().getFirst();
  }

  Ec2AsyncClient ec2(ProviderRun run) {
    return clients(run.surroundings().simulator()).ec2(ACCOUNT);
  }

  private static String group(ProviderRun run) {
    return run.clusterParts().get(PartKinds.group("node")).id();
  }

  private static String table(ProviderRun run) {
    return run.clusterParts().get(PartKinds.routeTable(false, ZONE)).id();
  }

  @Override
  public void close() {
    if (clients != null) {
      clients.close();
      clients = null;
      endpoint = null;
    }
  }

  @Override
  public Set<String> optionalRights() {
    return Set.of("ec2:DescribeVolumes", "ec2:DescribeNetworkInterfaces");
  }

  @Override
  public Planted plant(ProviderRun run) {
    return new WorkloadResources(clients(run.surroundings().simulator()), run).plant();
  }
}
