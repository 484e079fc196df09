package io.clusterapi.vsphere;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.model.core.APIEndpoint;
import io.clusterapi.model.infrastructure.vsphere.VSphereCluster;
import io.clusterapi.model.infrastructure.vsphere.VSphereClusterSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.VSphereIdentityReference;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplateSpec;
import io.clusterapi.model.infrastructure.vsphere.VSphereNetworkSpec;
import io.clusterapi.provider.contract.LoginFixture;
import io.clusterapi.provider.contract.ProviderFixture;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.provider.service.ProviderService;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.vsphere.VSphereSettings;
import io.clusterapi.vsphere.cloud.VSphereDrivers;
import io.clusterapi.vsphere.cloud.VSphereHostInventory;
import io.clusterapi.vsphere.cloud.VSphereInheritance;
import io.clusterapi.vsphere.cloud.client.Credentials;
import io.clusterapi.vsphere.cloud.client.VSphereAccountProbe;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.inventory.VSphereImageSource;
import io.clusterapi.vsphere.planning.MachineParts;
import io.clusterapi.vsphere.planning.PartKinds;
import io.clusterapi.vsphere.planning.VCenterAccount;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;

/** vSphere for the contract suite. */
class VSphereFixture implements ProviderFixture {
  private final Vertx vertx = Vertx.vertx();
  private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(1);
  private final Duration cloneDelay;

  private volatile String password = "simulated-password";
  private volatile boolean credentials = true;
  private volatile boolean identities = true;
  private UnaryOperator<PartDriver> replacement = driver -> driver;
  private int declarations;
  private URI endpoint;
  private VSphereCalls calls;

  VSphereFixture() {
    this(Duration.ZERO);
  }

  /**
   * @param cloneDelay real duration of each clone
   */
  VSphereFixture(Duration cloneDelay) {
    this.cloneDelay = cloneDelay;
  }

  @Override
  public SimulatorSettings simulator(SimulatorSettings usual) {
    VSphereSettings vsphere = usual.vsphere();
    return new SimulatorSettings(
        usual.host(),
        usual.port(),
        usual.data(),
        usual.loadBalancerAddresses(),
        usual.aws(),
        usual.azure(),
        usual.maas(),
        new VSphereSettings(
            vsphere.user(),
            vsphere.password(),
            cloneDelay,
            vsphere.taskDelay(),
            vsphere.guestDelay()));
  }

  /** The address of vCenter. */
  URI address(Simulator simulator) {
    return simulator.uri();
  }

  /** Takes effect at the next start. */
  void replaceDrivers(UnaryOperator<PartDriver> next) {
    replacement = next;
  }

  /** Changes the password in the Secret. */
  void password(String text) {
    password = text;
  }

  /** Whether the VSphereClusterIdentities exist from now on. */
  void identities(boolean present) {
    identities = present;
  }

  @Override
  public ProviderService<?, ?, ?> service() {
    return new VSphereService();
  }

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    if (!address(around.simulator()).equals(endpoint)) {
      logout();
      endpoint = address(around.simulator());
    }
    io.clusterapi.vsphere.cloud.client.VSphereSettings settings =
        new io.clusterapi.vsphere.cloud.client.VSphereSettings(
            Optional.of(endpoint),
            "capv-system",
            Optional.empty(),
            Optional.empty(),
            "",
            true,
            CALL_TIMEOUT);
    Credentials nameless =
        Credentials.from(
            SecretValues.credentials(around.secrets()),
            _ -> Uni.createFrom().item(Optional.empty()),
            settings);
    calls =
        new VSphereCalls(
            vertx,
            HttpClients.DIRECT,
            settings,
            account ->
                account.namespace().equals(VCenterAccount.IDENTITY) && !identities
                    ? nameless.of(account)
                    : login(),
            around.credentials().restart(),
            around.limiter(),
            scheduler);
    return VSphereDrivers.all(
            calls, around.bootstrapData(), around.clock(), SteadyClock.with(around.clock()))
        .stream()
        .map(replacement)
        .toList();
  }

  HostInventory inventory(Surroundings around) {
    return new VSphereHostInventory(calls, around.clock());
  }

  @Override
  public Inheritance inheritance(Surroundings around) {
    return new VSphereInheritance(calls);
  }

  /** The calls of the latest process. */
  VSphereCalls calls() {
    return calls;
  }

  private Uni<Credentials.Login> login() {

    return credentials
        ? Uni.createFrom()
            .item(
                new Credentials.Login(
                    "administrator@vsphere.local", password, Origin.secret("default", NAME)))
        : Uni.createFrom()
            .failure(
                new CloudException(
                    new CloudFailure(Category.UNAUTHORIZED, "", "no such Secret", Optional.empty()),
                    null));
  }

  @Override
  public AccountProbe accounts(Surroundings around) {
    return new VSphereAccountProbe(calls);
  }

  @Override
  public List<HasMetadata> declared() {
    // vCenter allows one virtual machine of a name in a folder. So two clusters of the same name,
    // whose Machines have equal names too, use two folders.
    declarations++;
    VSphereMachineTemplate template = template();
    template.getSpec().template.spec.folder = declarations % 2 == 0 ? "workload-clusters" : "other";
    return List.of(cluster(), template);
  }

  @Override
  public List<HasMetadata> neighbor() {
    declarations--; // The same folder again.
    return ProviderFixture.super.neighbor();
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    List<HasMetadata> all = new ArrayList<>(ZoneObjects.overZones(cluster()));
    all.add(template());
    return Optional.of(all);
  }

  @Override
  public Optional<Zones> zones() {
    List<HasMetadata> pinned = overFailureDomains().orElseThrow();
    for (HasMetadata object : pinned) {
      if (object instanceof VSphereDeploymentZone zone) {
        zone.getSpec().placementConstraint = null;
      }
    }
    return Optional.of(
        new Zones(
            VSphereFixture::zoneOf, Map.of("only the template names a resource pool", pinned)));
  }

  private static String zoneOf(ProviderRun run, String machine) {
    String moref = run.machineParts(machine).get(PartKinds.KEY_MACHINE).attribute("object");
    String host = new VimByHand(run.surroundings().simulator().uri()).host(moref);
    return Map.of(
            "host-12", "zone-a", "host-13", "zone-a", "host-22", "zone-b", "host-23", "zone-b")
        .get(host);
  }

  static VSphereCluster cluster() {
    VSphereCluster cluster = new VSphereCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withName(NAME).build());
    cluster.setSpec(new VSphereClusterSpec());
    cluster.getSpec().server = "vcenter.example.internal";
    cluster.getSpec().controlPlaneEndpoint = new APIEndpoint();
    cluster.getSpec().controlPlaneEndpoint.host = "127.77.0.10";
    cluster.getSpec().identityRef = new VSphereIdentityReference();
    cluster.getSpec().identityRef.kind = "Secret";
    cluster.getSpec().identityRef.name = NAME;
    return cluster;
  }

  /** As in the template of upstream's quick start. */
  static VSphereMachineTemplate template() {
    VSphereMachineTemplate template = new VSphereMachineTemplate();
    template.setMetadata(new ObjectMetaBuilder().withName(NAME).build());
    template.setSpec(new VSphereMachineTemplateSpec());
    template.getSpec().template = new VSphereMachineTemplateSpec.Template();
    VSphereMachineSpec spec = new VSphereMachineSpec();
    template.getSpec().template.spec = spec;
    spec.template = "ubuntu-2404-kube-v1.35.3";
    spec.datacenter = "dc-1";
    spec.folder = "workload-clusters";
    spec.datastore = "datastore-1";
    spec.resourcePool = "cluster-1/Resources";
    spec.powerOffMode = "hard";
    spec.network = new VSphereNetworkSpec();
    VSphereNetworkSpec.NetworkDevice device = new VSphereNetworkSpec.NetworkDevice();
    device.networkName = "VM Network";
    device.dhcp4 = true;
    spec.network.devices = List.of(device);
    return template;
  }

  @Override
  public boolean changes(String call) {
    return call.endsWith("_Task") || call.endsWith("ShutdownGuest") || call.endsWith("AttachTag");
  }

  @Override
  public Set<String> callsAfterBoot() {
    return Set.of("vsphere:ReconfigVM_Task");
  }

  @Override
  public boolean host(LedgerEntry entry) {
    return entry.type().equals("virtual-machine");
  }

  @Override
  public Optional<String> mark(LedgerEntry entry) {
    return Optional.ofNullable(entry.tags().get(MachineParts.OWNER_UID));
  }

  @Override
  public List<String> quotas() {
    return List.of("virtual-machine");
  }

  @Override
  public List<String> renewableParts() {
    return List.of();
  }

  @Override
  public int callsInFlight() {
    return 16;
  }

  @Override
  public Optional<String> requestId() {
    return Optional.of("opID");
  }

  @Override
  public String hostPart() {
    return PartKinds.KEY_MACHINE;
  }

  @Override
  public List<String> hostCalls() {
    return List.of("vsphere:CloneVM_Task", "vsphere:FindByUuid");
  }

  /**
   * Questions for values that never change: the service's contents and the objects that the
   * template names.
   */
  @Override
  public Set<String> constants() {
    return Set.of("vsphere:RetrieveServiceContent", "vsphere:Login", "vsphere:FindByInventoryPath");
  }

  @Override
  public List<LoginFixture> logins() {
    return List.of(
        new LoginFixture(
            "a Secret",
            "Secret default/" + NAME,
            declared(),
            this::password,
            "simulated-password",
            "mistyped"));
  }

  @Override
  public void credentials(Surroundings around, boolean present) {
    credentials = present;
    around.credentials().changed();
  }

  @Override
  public List<Drift> drifts() {
    return List.of(
        new Drift(
            "a virtual machine that is switched off",
            run -> new VimByHand(run.surroundings().simulator().uri()).powerOff(host(run)),
            run -> run.surroundings().simulator().machines().isRunning(host(run))));
  }

  @Override
  public Planted plant(ProviderRun run) {
    return new WorkloadResources(run).plant(host(run));
  }

  private static String host(ProviderRun run) {
    return run.surroundings().simulator().ledger().live().stream()
        .filter(entry -> entry.type().equals("virtual-machine"))
        .map(LedgerEntry::id)
        .findFirst()
        .orElseThrow();
  }

  private void logout() {
    if (calls != null) {
      calls.close();
      calls = null;
    }
  }

  @Override
  public void close() {
    logout();
    scheduler.shutdownNow();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  ImageSource images() {
    return new VSphereImageSource(calls, Clock.systemUTC());
  }
}
