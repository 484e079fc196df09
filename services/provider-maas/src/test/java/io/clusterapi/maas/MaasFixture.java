package io.clusterapi.maas;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.http.outbound.HttpClients;
import io.clusterapi.maas.cloud.MaasAccountProbe;
import io.clusterapi.maas.cloud.MaasClient;
import io.clusterapi.maas.cloud.MaasDrivers;
import io.clusterapi.maas.cloud.MaasHostInventory;
import io.clusterapi.maas.cloud.MaasImageSource;
import io.clusterapi.maas.cloud.MaasInheritance;
import io.clusterapi.maas.cloud.MaasSettings;
import io.clusterapi.maas.cloud.ReleasePolicy;
import io.clusterapi.maas.lifecycle.MaasClusterController;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.model.infrastructure.maas.MaasClusterSpec;
import io.clusterapi.model.infrastructure.maas.MaasMachineSpec;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplate;
import io.clusterapi.model.infrastructure.maas.MaasMachineTemplateSpec;
import io.clusterapi.provider.contract.BrokenProvider;
import io.clusterapi.provider.contract.LoginFixture;
import io.clusterapi.provider.contract.ProviderFixture;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.service.ProviderService;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.maas.MaasCloud;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** MAAS for the contract suite. */
final class MaasFixture implements ProviderFixture {
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> nodes = new ConcurrentHashMap<>();
  private volatile boolean credentials = true;
  private volatile String key = MaasCloud.API_KEY;
  private final Duration releaseDelay;
  private boolean eraseDisks = true;
  private MaasClient client;

  MaasFixture() {
    this(Duration.ZERO);
  }

  /**
   * @param releaseDelay real duration of each release or erasure
   */
  MaasFixture(Duration releaseDelay) {
    this.releaseDelay = releaseDelay;
  }

  @Override
  public SimulatorSettings simulator(SimulatorSettings usual) {
    var maas = usual.maas();
    return new SimulatorSettings(
        usual.host(),
        usual.port(),
        usual.data(),
        usual.loadBalancerAddresses(),
        usual.aws(),
        usual.azure(),
        new io.clusterapi.simulator.maas.MaasSettings(
            maas.deployDelay(), releaseDelay, maas.machines(), maas.dnsPort()),
        usual.vsphere());
  }

  /** Takes effect at the next start. */
  void keepDisks() {
    eraseDisks = false;
  }

  @Override
  public ProviderService<?, ?, ?> service() {
    return new MaasService();
  }

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    client =
        new MaasClient(
            vertx,
            HttpClients.DIRECT,
            new MaasSettings(
                Optional.of(around.simulator().uri().resolve("/MAAS")),
                () -> credentials ? Optional.of(key) : Optional.empty(),
                CALL_TIMEOUT,
                true),
            around.credentials().restart().logins(),
            around.limiter(),
            Clock.systemUTC());
    return MaasDrivers.all(
        client,
        around.bootstrapData(),
        (_, _, names, providerId) -> {
          nodes.put(names.getFirst(), providerId);
          return Uni.createFrom().voidItem();
        },
        new ReleasePolicy(true, eraseDisks),
        SteadyClock.with(around.clock()));
  }

  HostInventory inventory() {
    return new MaasHostInventory(client, MaasClusterController.ACCOUNT);
  }

  @Override
  public Inheritance inheritance(Surroundings around) {
    return new MaasInheritance(client);
  }

  /** The client of the latest process. */
  MaasClient client() {
    return client;
  }

  void useKey(String apiKey) {
    key = apiKey;
  }

  /** ProviderIDs by Node name. */
  Map<String, String> nodes() {
    return nodes;
  }

  @Override
  public AccountProbe accounts(Surroundings around) {
    return new MaasAccountProbe(client);
  }

  @Override
  public List<HasMetadata> declared() {
    return List.of(cluster(), template());
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    MaasCluster cluster = cluster();
    cluster.getSpec().failureDomains = List.of("default", "az2", "az3");
    return Optional.of(List.of(cluster, template()));
  }

  @Override
  public Optional<Zones> zones() {
    List<HasMetadata> pinned = overFailureDomains().orElseThrow();
    ((MaasMachineTemplate) pinned.get(1)).getSpec().template.spec.failureDomain = "az2";
    return Optional.of(new Zones(this::zoneOf, Map.of("a template with a zone", pinned)));
  }

  @Override
  public Map<String, List<HasMetadata>> furtherFiles() {
    return Map.of(
        "an empty endpoint",
        withEndpoint("", 0),
        "a port alone",
        withEndpoint("", 7443),
        "an own endpoint",
        withEndpoint("api.example.internal", 7443));
  }

  private static List<HasMetadata> withEndpoint(String host, int port) {
    MaasCluster cluster = cluster();
    cluster.getSpec().controlPlaneEndpoint = new MaasClusterSpec.ControlPlaneEndpoint();
    cluster.getSpec().controlPlaneEndpoint.host = host;
    cluster.getSpec().controlPlaneEndpoint.port = port;
    return List.of(cluster, template());
  }

  private String zoneOf(ProviderRun run, String machine) {
    String id = run.machineParts(machine).get(PartKinds.KEY_MACHINE).id();
    return new JsonObject(send(run, "GET", "machines/" + id + "/", ""))
        .getJsonObject("zone")
        .getString("name");
  }

  static MaasCluster cluster() {
    MaasCluster cluster = new MaasCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withName(NAME).build());
    cluster.setSpec(new MaasClusterSpec());
    cluster.getSpec().dnsDomain = "maas.example.internal";
    return cluster;
  }

  static MaasMachineTemplate template() {
    MaasMachineTemplate template = new MaasMachineTemplate();
    template.setMetadata(new ObjectMetaBuilder().withName(NAME).build());
    template.setSpec(new MaasMachineTemplateSpec());
    template.getSpec().template = new MaasMachineTemplateSpec.Template();
    MaasMachineSpec spec = new MaasMachineSpec();
    spec.minCPU = 4;
    spec.minMemory = 8192;
    spec.image = "custom/ubuntu-2404-kube-v1.35.3";
    spec.resourcePool = "default";
    template.getSpec().template.spec = spec;
    return template;
  }

  @Override
  public boolean changes(String call) {
    String action = call.substring(call.indexOf(':') + 1);
    return !action.startsWith("List") && !action.startsWith("Read");
  }

  @Override
  public boolean host(LedgerEntry entry) {
    return entry.type().equals("machine");
  }

  /** The name of a cluster contains a hash of its UID. */
  @Override
  public Optional<String> mark(LedgerEntry entry) {
    // Upstream allocates without a name.
    return host(entry)
        ? Optional.ofNullable(entry.tags().get("agent_name"))
            .filter(agent -> !agent.isEmpty())
            .map(agent -> "machine " + agent)
        : Optional.of("name " + entry.name());
  }

  @Override
  public List<String> quotas() {
    return List.of("machine", "dns-resource");
  }

  @Override
  public List<String> renewableParts() {
    return List.of(PartKinds.KEY_DNS_NAME);
  }

  @Override
  public String hostPart() {
    return PartKinds.KEY_MACHINE;
  }

  @Override
  public List<String> hostCalls() {
    return List.of("maas:AllocateMachine", "maas:ListMachines");
  }

  @Override
  public Map<String, String> unreadableCopies() {
    return Map.of(
        "machine userData", "MAAS serves it only to the machine itself, by the machine's token",
        "machine disk", "it is the running system's own disk");
  }

  /** The client repeats a PUT or a DELETE three times, so fewer faults never fail a try. */
  @Override
  public int callsWithinTry() {
    return 4;
  }

  @Override
  public Map<BrokenProvider, String> needless() {
    return Map.of(BrokenProvider.NO_STABLE_TOKEN, "no call of MAAS takes a token");
  }

  @Override
  public List<LoginFixture> logins() {
    return List.of(
        new LoginFixture(
            "the provider's key",
            "capi.maas.api-key",
            declared(),
            text -> key = text,
            MaasCloud.API_KEY,
            "old:deleted:key"));
  }

  @Override
  public void credentials(Surroundings around, boolean present) {
    credentials = present;
  }

  @Override
  public List<Drift> drifts() {
    return List.of(
        new Drift(
            "the address behind the name",
            run -> send(run, "PUT", name(run), "ip_addresses=10.99.0.1"),
            run -> !send(run, "GET", name(run), "").contains("10.99.0.1")),
        new Drift(
            "a machine that was switched off",
            run -> send(run, "POST", machine(run) + "?op=power_off", ""),
            run -> send(run, "GET", machine(run), "").contains("\"power_state\":\"on\"")));
  }

  /** MAAS has neither load balancers nor volumes. The same user owns a machine and a name. */
  @Override
  public Planted plant(ProviderRun run) {
    List<LedgerEntry> before = run.surroundings().simulator().ledger().live();
    send(run, "POST", "machines/?op=allocate", "pool=default");
    send(run, "POST", "dnsresources/", "fqdn=unrelated.maas&ip_addresses=10.99.0.2");
    List<String> planted =
        run.surroundings().simulator().ledger().live().stream()
            .filter(entry -> !before.contains(entry))
            .map(LedgerEntry::id)
            .toList();
    assertThat(planted).as("a machine, a name and its address").hasSize(3);
    return new Planted(List.of(), List.of(), planted);
  }

  private static String name(ProviderRun run) {
    return "dnsresources/" + run.clusterParts().get(PartKinds.KEY_DNS_NAME).id() + "/";
  }

  private static String machine(ProviderRun run) {
    return "machines/" + run.machineParts("cp-0").get(PartKinds.KEY_MACHINE).id() + "/";
  }

  private String send(ProviderRun run, String method, String path, String body) {
    return send(run.surroundings().simulator().uri(), MaasCloud.API_KEY, method, path, body);
  }

  /** Calls MAAS as a user with a key of their own. */
  String send(URI simulator, String apiKey, String method, String path, String body) {
    String[] key = apiKey.split(":");
    URI uri = simulator.resolve("/MAAS/api/2.0/" + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header(
                "Authorization",
                ("OAuth oauth_signature_method=\"PLAINTEXT\", oauth_consumer_key=\"%s\","
                        + " oauth_token=\"%s\", oauth_signature=\"%%26%s\", oauth_nonce=\"1\","
                        + " oauth_timestamp=\"%d\"")
                    .formatted(key[0], key[1], key[2], Instant.now().getEpochSecond()))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
      return answer.body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  ImageSource images() {
    return new MaasImageSource(client);
  }
}
