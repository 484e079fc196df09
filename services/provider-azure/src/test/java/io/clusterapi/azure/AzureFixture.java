package io.clusterapi.azure;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.cloud.AzureAccountProbe;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.cloud.AzureDrivers;
import io.clusterapi.azure.cloud.AzureHostInventory;
import io.clusterapi.azure.cloud.AzureHttp;
import io.clusterapi.azure.cloud.AzureInheritance;
import io.clusterapi.azure.cloud.AzureReader;
import io.clusterapi.azure.cloud.AzureSettings;
import io.clusterapi.azure.cloud.Credentials;
import io.clusterapi.azure.cloud.ResourceLimits;
import io.clusterapi.azure.cloud.Tokens;
import io.clusterapi.azure.cloud.image.AzureImageSource;
import io.clusterapi.azure.material.SentRequests;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureCheck;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureMachinePool;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.provider.check.CloudCheck;
import io.clusterapi.provider.contract.LoginFixture;
import io.clusterapi.provider.contract.PoolFixture;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.provider.service.ProviderService;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Strictness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Azure for the contract suite. */
public class AzureFixture implements PoolFixture {
  static final String SUBSCRIPTION = "00000000-0000-0000-0000-000000000001";
  static final Account ACCOUNT = new Account("AzurePublicCloud/" + SUBSCRIPTION, "default/id");

  public static final String IDENTITY =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureClusterIdentity",
       "metadata":{"name":"id","namespace":"default"},
       "spec":{"type":"ServicePrincipal","tenantID":"00000000-0000-0000-0000-000000000002",
        "clientID":"00000000-0000-0000-0000-000000000003","clientSecret":{"name":"password"},
        "allowedNamespaces":{}}}
      """;

  public static final String CLUSTER =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureCluster",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"location":"westeurope","subscriptionID":"00000000-0000-0000-0000-000000000001",
        "identityRef":{"kind":"AzureClusterIdentity","name":"id"},
        "networkSpec":{"subnets":[{"name":"all","role":"cluster","cidrBlocks":["10.0.0.0/16"],
         "routeTable":{"name":""},"natGateway":{"name":""}}]}}}
      """;

  static final String TEMPLATE =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureMachineTemplate",
       "metadata":{"name":"demo","namespace":"default"},
       "spec":{"template":{"spec":{"vmSize":"Standard_D2s_v3","sshPublicKey":"",
        "osDisk":{"osType":"Linux"}}}}}
      """;

  private static final String POOL =
      """
      {"apiVersion":"infrastructure.cluster.x-k8s.io/v1beta1","kind":"AzureMachinePool",
       "metadata":{"name":"%s","namespace":"default"},
       "spec":{"location":"westeurope",
        "template":{"vmSize":"Standard_D2s_v3","sshPublicKey":"","osDisk":{"osType":"Linux"}}}}
      """;

  private static final String SETS = "virtualMachineScaleSets";

  private final Vertx vertx = Vertx.vertx();
  final AzureHttp http = new AzureHttp(vertx, CALL_TIMEOUT, HttpClients.DIRECT);
  private volatile boolean known = true;
  private volatile String password = "simulated-password";
  private volatile Clock clock = Clock.systemUTC();

  private volatile ArmCalls calls;
  private volatile SecretsInMemory secrets;
  private volatile AzureClusterIdentity identity = object(AzureClusterIdentity.class, IDENTITY);

  @Override
  public ProviderService<?, ?, ?> service() {
    return new AzureService();
  }

  /** Azure's limits follow the time of the latest run. */
  @Override
  public SimulatorSettings simulator(SimulatorSettings usual) {
    return new SimulatorSettings(
        usual.host(),
        usual.port(),
        usual.data(),
        usual.loadBalancerAddresses(),
        usual.aws(),
        new io.clusterapi.simulator.azure.AzureSettings(
            Duration.ZERO, machineDelay(), Optional.of(() -> clock.instant())),
        usual.maas(),
        usual.vsphere());
  }

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    AzureSettings settings =
        new AzureSettings(
            Optional.of(address(around)),
            Optional.of(address(around)),
            around.simulator().uri(),
            Optional.empty(),
            CALL_TIMEOUT);
    Tokens tokens =
        new Tokens(
            http,
            settings,
            credentialsIn(around),
            around.credentials().restart(),
            Clock.systemUTC());
    calls =
        new ArmCalls(
            http, settings, tokens, around.limiter(), new ResourceLimits(around.clock(), true));
    clock = around.clock();
    secrets = new SecretsInMemory();
    return AzureDrivers.all(
        calls,
        around.bootstrapData(),
        credentialsIn(around),
        secrets,
        SteadyClock.with(around.clock()));
  }

  protected Duration machineDelay() {
    return Duration.ZERO;
  }

  HostInventory inventory() {
    return new AzureHostInventory(calls);
  }

  @Override
  public Inheritance inheritance(Surroundings around) {
    return new AzureInheritance(calls);
  }

  /** The server that plays Azure. */
  protected URI address(Surroundings around) {
    return around.simulator().uri();
  }

  public CloudCheck cloudCheck(Surroundings around) {
    around.secrets().put("default", "password", Map.of("clientSecret", "simulated-password"));
    URI address = around.simulator().uri();
    AzureSettings settings =
        new AzureSettings(
            Optional.of(address), Optional.of(address), address, Optional.empty(), CALL_TIMEOUT);
    return new CloudCheck(
        new AzureCheck(),
        (snapshot, values) ->
            new AzureReader(
                http, settings, around.credentials().kept(), around.limiter(), snapshot, values),
        new AzureService()::findInquiry);
  }

  /** Changes the password in the Secret. */
  void password(String text) {
    password = text;
  }

  /** The calls of the latest process. */
  public ArmCalls calls() {
    return calls;
  }

  /** The Secrets the latest process has written. */
  SecretsInMemory secrets() {
    return secrets;
  }

  /** Uses this identity for clusters from now on. */
  public AzureClusterIdentity as(String json) {
    identity = object(AzureClusterIdentity.class, json);
    return identity;
  }

  /** An object as the service would store it: admitted, with its defaults. */
  public static <T extends HasMetadata> T object(Class<T> type, String json) {
    try {
      ObjectNode given = (ObjectNode) Mapper.json().readTree(json);
      ObjectNode admitted =
          Admission.admit(Kinds.of(type), given, Optional.empty(), FieldValidation.STRICT).object();
      return Mapper.fromTree(admitted, type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  protected Credentials credentialsIn(Surroundings around) {
    return new Credentials() {
      @Override
      public Uni<SecretValues.Values> secret(String namespace, String name, String... keys) {
        return SecretValues.credentials(around.secrets()).read(namespace, name, keys);
      }

      @Override
      public Uni<AzureClusterIdentity> identity(String namespace, String name) {
        return Uni.createFrom().item(identity);
      }

      @Override
      public Uni<String> password(String namespace, String secret) {
        return known
            ? Uni.createFrom().item(password)
            : Uni.createFrom()
                .failure(
                    OperationFailure.throttled(
                        "CredentialsNotFound",
                        "Wanted the credentials under key clientSecret, found no such Secret",
                        CALL_TIMEOUT));
      }
    };
  }

  @Override
  public AccountProbe accounts(Surroundings around) {
    return new AzureAccountProbe(calls);
  }

  @Override
  public List<HasMetadata> declared() {
    return List.of(
        object(AzureClusterIdentity.class, IDENTITY),
        object(AzureCluster.class, CLUSTER),
        object(AzureMachineTemplate.class, TEMPLATE));
  }

  @Override
  public List<HasMetadata> neighbor() {
    String inSameGroup =
        CLUSTER
            .replace("\"demo\"", "\"" + NEIGHBOR + "\"")
            .replace("\"location\"", "\"resourceGroup\":\"demo\",\"location\"");
    return List.of(
        object(AzureClusterIdentity.class, IDENTITY),
        object(AzureCluster.class, inSameGroup),
        object(AzureMachineTemplate.class, TEMPLATE));
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    return Optional.of(declared());
  }

  @Override
  public Optional<Zones> zones() {
    List<HasMetadata> pinned = declared();
    ((AzureMachineTemplate) pinned.get(2)).getSpec().template.spec.failureDomain = "2";
    return Optional.of(
        new Zones(
            (_, machine) ->
                AzureCalls.get(
                        calls,
                        ACCOUNT,
                        ArmType.MACHINE,
                        ArmType.MACHINE.id(SUBSCRIPTION, NAME, machine))
                    .at("/zones/0")
                    .asText(),
            Map.of("a template with a zone", pinned)));
  }

  @Override
  public Map<String, List<HasMetadata>> furtherFiles() {
    String fields =
        """
        "controlPlaneEndpoint":{"host":"api.example","port":443},
        "networkSpec":{"vnet":{"name":"named","id":"named"},"apiServerLB":{"id":"front"},
         "subnets":[{"name":"all","role":"cluster","id":"all","securityGroup":{"id":"rules"},
          "routeTable":{"id":"routes"},"natGateway":{"name":"out","id":"out"}}]}
        """;
    return Map.of(
        "identifiers, an endpoint and open ranges", AzureNetworksFixture.objects(NAME, fields));
  }

  @Override
  public HasMetadata declarePool(String name) {
    return pool(name);
  }

  /** Later machines of the run have Windows. */
  static void useWindows(ProviderRun run) {
    run.edit(
        run.object(AzureMachineTemplate.class, NAME),
        next -> next.getSpec().template.spec.osDisk.osType = "Windows");
  }

  static AzureMachinePool pool(String name) {
    return object(AzureMachinePool.class, POOL.replace("%s", name));
  }

  @Override
  public List<String> changingCalls() {
    return List.of(resizingCall(), releasingCall(), "compute:DELETE " + SETS);
  }

  @Override
  public List<String> creatingCalls() {
    return List.of(resizingCall());
  }

  @Override
  public List<String> readingCalls() {
    return List.of("compute:GET " + SETS, "compute:GET " + SETS + "/virtualMachines");
  }

  @Override
  public String resizingCall() {
    return "compute:PUT " + SETS;
  }

  @Override
  public String releasingCall() {
    return "compute:DELETE " + SETS + "/virtualMachines";
  }

  @Override
  public boolean changes(String call) {
    return call.contains(":PUT ") || call.contains(":DELETE ");
  }

  @Override
  public boolean host(LedgerEntry entry) {
    return entry.type().endsWith("/virtualMachines");
  }

  /** Disks and instances have the tags of their machine or scale set; subnets have none. */
  @Override
  public Optional<String> mark(LedgerEntry entry) {
    String owner = entry.tags().get(AzureTags.OWNER_UID);
    return owner == null || entry.type().endsWith("/disks") || entry.type().contains(SETS + "/")
        ? Optional.of(entry.id())
        : Optional.of(entry.type() + " " + owner + " " + entry.tags().get(AzureTags.PART));
  }

  @Override
  public List<String> quotas() {
    return List.of("Microsoft.Compute/virtualMachines", "Microsoft.Network/publicIPAddresses");
  }

  @Override
  public List<String> renewableParts() {
    // Every resource of such a small cluster is in use, so Azure lets nobody delete it.
    return List.of();
  }

  @Override
  public List<String> findProblems(Strictness.Request request) {
    return SentRequests.findProblems(request);
  }

  @Override
  public int callsInFlight() {
    return 32;
  }

  @Override
  public Optional<String> requestId() {
    return Optional.of("x-ms-request-id");
  }

  @Override
  public Map<String, String> unreadableCopies() {
    return Map.of(
        "microsoft.compute/virtualmachines customData",
        "neither Resource Manager nor the metadata service returns it");
  }

  @Override
  public String hostPart() {
    return PartKeys.KEY_MACHINE;
  }

  @Override
  public List<String> hostCalls() {
    return List.of("compute:PUT virtualMachines", "compute:GET virtualMachines");
  }

  /** A real token lasts an hour; here it ends with the password. */
  @Override
  public List<LoginFixture> logins() {
    return List.of(
        new LoginFixture(
            "a service principal",
            "Secret default/password",
            declared(),
            this::password,
            "simulated-password",
            "mistyped"));
  }

  @Override
  public void credentials(Surroundings around, boolean present) {
    known = present;
    around.credentials().changed();
  }

  @Override
  public List<Drift> drifts() {
    return List.of(
        new Drift(
            "a rule of the security group",
            run -> {
              ObjectNode group = AzureCalls.get(calls, ACCOUNT, ArmType.SECURITY_GROUP, group(run));
              ((ObjectNode) group.path("properties")).putArray("securityRules");
              AzureCalls.put(calls, ACCOUNT, ArmType.SECURITY_GROUP, group(run), group.toString());
            },
            run ->
                AzureCalls.get(calls, ACCOUNT, ArmType.SECURITY_GROUP, group(run))
                    .toString()
                    .contains("allow_apiserver")));
  }

  private static String group(ProviderRun run) {
    return run.clusterParts().get(PartKeys.securityGroup("demo-node-nsg")).id();
  }

  @Override
  public void close() {
    http.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Override
  public Planted plant(ProviderRun run) {
    return new WorkloadResources(calls(), ACCOUNT, NAME).plant();
  }

  ImageSource images() {
    return new AzureImageSource(calls);
  }
}
