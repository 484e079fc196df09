package io.clusterapi.simulator.maas;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.simulator.RecordingKubeadm;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.vertx.core.Vertx;
import io.vertx.core.dns.DnsClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulated MAAS as clients and resolvers see it. */
class MaasCloudTest {
  private static final String IMAGE = "custom/ubuntu-2404-kube-v1.35.3";
  private static final String USER_DATA =
      Base64.getEncoder()
          .encodeToString("#cloud-config\nruncmd: [\"true\"]\n".getBytes(StandardCharsets.UTF_8));

  @TempDir Path folder;
  private Simulator simulator;
  private MaasRest maas;

  @BeforeEach
  void start() {
    simulator =
        Simulator.start(SimulatorSettings.in(folder), (_, _, _, _, _, _) -> new RecordingKubeadm());
    maas = new MaasRest(simulator.uri(), MaasCloud.API_KEY);
  }

  @AfterEach
  void stop() {
    simulator.close();
  }

  private String allocate(String agent) {
    return maas.post(
            "machines/?op=allocate",
            "agent_name",
            agent,
            "cpu_count",
            "4",
            "mem",
            "8192",
            "pool",
            "default",
            "tags",
            "worker")
        .json()
        .path("system_id")
        .asText();
  }

  private String status(String id) {
    return maas.get("machines/" + id + "/").json().path("status_name").asText();
  }

  @Test
  void aMachineIsAllocatedDeployedAndReleased() {
    String id = allocate("uid-1");
    assertThat(maas.get("machines/?agent_name=uid-1").json().findValuesAsText("system_id"))
        .containsExactly(id);
    maas.post("machines/" + id + "/?op=set_owner_data", "owner", "me");

    assertThat(
            maas.post(
                    "machines/" + id + "/?op=deploy",
                    "distro_series",
                    IMAGE,
                    "user_data",
                    USER_DATA)
                .status())
        .isEqualTo(200);
    await().until(() -> status(id).equals("Deployed"));
    var deployed = maas.get("machines/" + id + "/").json();
    assertThat(deployed.at("/owner_data/owner").asText()).isEqualTo("me");
    assertThat(deployed.at("/ip_addresses/0").asText()).startsWith("10.31.");
    assertThat(simulator.machines().isRunning(id + "-1")).isTrue();
    assertThat(live()).containsExactly(id);

    maas.post("machines/" + id + "/?op=release");
    await().until(() -> status(id).equals("Ready"));
    assertThat(live()).isEmpty();
    assertThat(maas.get("machines/?agent_name=uid-1").json()).isEmpty();
    assertThat(maas.get("machines/" + id + "/").json().path("owner_data")).isEmpty();
    await().until(() -> simulator.machines().find(id + "-1").isEmpty());
  }

  private List<String> live() {
    return simulator.ledger().live().stream().map(LedgerEntry::id).toList();
  }

  @Test
  void whatFailsToDeployIsMarkedBrokenAndNotHandedOutUntilFixed() {
    String id =
        maas.post("machines/?op=allocate", "pool", "spare").json().path("system_id").asText();
    maas.post("machines/" + id + "/?op=deploy", "distro_series", IMAGE, "user_data", USER_DATA);
    await().until(() -> status(id).equals("Failed deployment"));

    maas.post("machines/" + id + "/?op=mark_broken", "comment", "no disk");
    assertThat(status(id)).isEqualTo("Broken");
    assertThat(live()).isEmpty();
    String next =
        maas.post("machines/?op=allocate", "pool", "spare").json().path("system_id").asText();
    assertThat(next).isNotEqualTo(id);
    assertThat(maas.post("machines/?op=allocate", "pool", "spare").status()).isEqualTo(409);
    maas.post("machines/" + id + "/?op=mark_fixed");
    assertThat(maas.post("machines/?op=allocate", "pool", "spare").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "machines/?op=allocate | pool | none | 400 | No such pool",
        "machines/?op=allocate | zone | none | 400 | No such zone",
        "machines/?op=allocate | tags | none | 400 | No such tag",
        "machines/?op=allocate | cpu_count | 400 | 409 | No available machine matches",
        "machines/zzzzzz/?op=release | comment | x | 404 | Not Found",
        "dnsresources/ | fqdn | a.elsewhere.org | 404 | No Domain matches",
        "dnsresources/ | fqdn | a_-.maas | 400 | Invalid dnsresource name",
        "machines/?op=unheard | a | b | 400 | Unrecognised"
      })
  void whatMaasRefusesIsRefused(
      String path, String name, String value, int status, String message) {
    MaasRest.Answer answer = maas.post(path, name, value);

    assertThat(answer.status()).isEqualTo(status);
    assertThat(answer.body()).contains(message);
    assertThat(live()).isEmpty();
  }

  @Test
  void anUnknownImageDeploysNothing() {
    String id = allocate("a");

    assertThat(maas.post("machines/" + id + "/?op=deploy", "distro_series", "jammy").status())
        .isEqualTo(400);
    assertThat(status(id)).isEqualTo("Allocated");
  }

  @Test
  void whoeverHasNoKeyOrAnotherKeyCanDoNothingToTheMachines() {
    String id = allocate("a");
    MaasRest nobody = new MaasRest(simulator.uri(), "");
    MaasRest wrong = new MaasRest(simulator.uri(), "simulated-consumer:simulated-token:wrong");
    MaasRest other = new MaasRest(simulator.uri(), MaasCloud.FOREIGN_API_KEY);

    assertThat(nobody.get("machines/").status()).isEqualTo(401);
    assertThat(wrong.get("machines/").status()).isEqualTo(401);
    assertThat(other.post("machines/" + id + "/?op=release").status()).isEqualTo(403);
    assertThat(status(id)).isEqualTo("Allocated");
  }

  @Test
  void namesAreAnsweredOverDnsWhileSomethingIsBehindThem() throws Exception {
    String id = allocate("a");
    maas.post("machines/" + id + "/?op=deploy", "distro_series", IMAGE, "user_data", USER_DATA);
    await().until(() -> status(id).equals("Deployed"));
    String ip = maas.get("machines/" + id + "/").json().at("/ip_addresses/0").asText();
    String name = "c-1.maas.example.internal";
    maas.post("dnsresourcerecords/", "fqdn", name, "rrtype", "TXT", "rrdata", "owner=uid-1");
    var resource = maas.get("dnsresources/?fqdn=" + name).json().get(0);
    assertThat(resource.at("/resource_records/0/rrdata").asText()).isEqualTo("owner=uid-1");
    String path = "dnsresources/" + resource.path("id").asText() + "/";
    Vertx vertx = Vertx.vertx();
    try {
      DnsClient dns =
          vertx.createDnsClient(simulator.dns().getPort(), simulator.dns().getHostString());
      assertThat(resolve(dns, name)).isEmpty();
      maas.put(path, "ip_addresses", ip, "address_ttl", "10");
      assertThat(resolve(dns, name)).singleElement().asString().startsWith("127.");
      assertThat(simulator.endpoints().targets(name, 6443))
          .hasValueSatisfying(systems -> assertThat(systems).containsExactly(id + "-1"));
      assertThat(maas.post("dnsresources/", "fqdn", name).status()).isEqualTo(400);
      assertThat(maas.delete(path).status()).isEqualTo(204);
      assertThat(simulator.endpoints().targets(name, 6443)).isEmpty();
    } finally {
      vertx
          .close()
          .toCompletionStage()
          .toCompletableFuture()
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private static List<String> resolve(DnsClient dns, String name) throws Exception {
    return dns.resolveA(name)
        .toCompletionStage()
        .toCompletableFuture()
        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void aRestartContinuesWhatWasThere() {
    String id = allocate("a");
    maas.post("machines/" + id + "/?op=deploy", "distro_series", IMAGE, "user_data", USER_DATA);
    await().until(() -> status(id).equals("Deployed"));
    stop();

    start();

    assertThat(status(id)).isEqualTo("Deployed");
    await().until(() -> simulator.machines().isRunning(id + "-1"));
    assertThat(live()).containsExactly(id);
  }

  /** Deployments and releases take no time here, so the states of machines are not compared. */
  @Test
  void theRequestsThatWereSentToARealMaasGetItsAnswers() throws IOException {
    Path file =
        Path.of(System.getProperty("capi.root", ".."))
            .resolve("../shared/recordings/maas/side-by-side.jsonl");
    assumeTrue(Files.exists(file), "the recordings of MAAS are not at " + file);
    String recorded =
        Files.readString(file)
            .replace("wq3snr", Inventory.systemId(11))
            .replace("10.31.0.213", Inventory.address("node-012"));
    List<JsonNode> exchanges =
        new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(recorded).readAll();
    assertThat(exchanges).filteredOn(exchange -> exchange.has("simulator")).hasSize(44);

    for (JsonNode exchange : exchanges) {
      String note = exchange.path("note").asText();
      JsonNode request = exchange.path("request");
      MaasRest.Answer answer =
          sender(exchange.path("user").asText(), note)
              .call(
                  request.path("method").asText(),
                  request.path("path").asText(),
                  request
                      .path("form")
                      .valueStream()
                      .flatMap(JsonNode::valueStream)
                      .map(JsonNode::asText)
                      .toArray(String[]::new));

      assertThat(answer.status()).as(note).isEqualTo(exchange.at("/answer/status").asInt());
      JsonNode real = exchange.at("/answer/json");
      if (real.has("resource_records")) {
        assertThat(addressRecords(answer.json())).as(note).isEqualTo(addressRecords(real));
      } else if (real.has("system_id") && !real.path("status_name").asText().equals("Releasing")) {
        assertThat(answer.json().path("owner")).as(note).isEqualTo(real.path("owner"));
        assertThat(answer.json().path("locked")).as(note).isEqualTo(real.path("locked"));
      }
    }
    assertThat(live())
        .as("the address that was removed from the name stays reserved")
        .containsExactly("10.31.0.99");
  }

  private MaasRest sender(String user, String note) {
    String key =
        switch (user) {
          case "capi" -> MaasCloud.API_KEY;
          case "operator" -> MaasCloud.OPERATOR_API_KEY;
          case "plain" -> MaasCloud.FOREIGN_API_KEY;
          // The note ends with the part of the key that is wrong.
          default -> MaasCloud.API_KEY.replace(note.substring(note.indexOf(' ') + 1), "wrong");
        };
    return new MaasRest(
        simulator.uri(), key, Duration.ofMinutes(note.equals("clock 10 minutes behind") ? 10 : 0));
  }

  private static List<String> addressRecords(JsonNode name) {
    return name.path("ip_addresses")
        .valueStream()
        .map(entry -> entry.path("ip") + " " + entry.path("alloc_type"))
        .toList();
  }
}
