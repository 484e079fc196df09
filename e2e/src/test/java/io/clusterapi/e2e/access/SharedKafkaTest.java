package io.clusterapi.e2e.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import io.clusterapi.schemas.TopicCreation;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaSetup;
import io.clusterapi.simulator.registry.RegistryApi;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two management planes share one broker, on which they may not create topics. Their topics and
 * ACLs come only from {@code capi topics}. Staging reads through its channels. Production has
 * active replicas, which create their own consumers, and the mirror.
 */
@Tag("long")
class SharedKafkaTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String LOSS = "Kafka has lost records";
  private static final String MISSING_ACL = "An ACL is missing";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private CompanyKafka kafka;
  private final List<Plane> planes = new ArrayList<>();
  private final Set<String> printedNames = new HashSet<>();

  @BeforeEach
  void startBroker() {
    kafka = new CompanyKafka(directory.resolve("kafka"));
  }

  @AfterEach
  void stop() {
    planes.stream().filter(plane -> plane.stack != null).forEach(plane -> plane.stack.close());
    kafka.close();
  }

  @Test
  void twoPlanesEachManageAClusterOfTheSameName() throws Exception {
    Plane staging = new Plane("staging");
    Plane production = new Plane("production");
    production.settings.put("capi.replicas.active", "true");
    production.settings.put("capi.mirror.topics", "capi.cluster.observed.v1");
    production.settings.put(
        "capi.mirror.registry.url",
        "http://127.0.0.1:"
            + production.options.ports().get(Component.SIMULATOR)
            + RegistryApi.CONFLUENT);
    staging.start().shop().apply(1, 1);
    production.start().shop().apply(1, 0);
    staging.shop().awaitReady(1, 1);
    production.shop().awaitReady(1, 0);
    assertThat(staging.shop().machines()).hasSize(2);
    assertThat(production.shop().machines()).hasSize(1);
    await().until(() -> countRecords("production.capi.mirror.cluster.observed.v1") > 0);

    theProgramsFollowThePrefix(staging);
    aMissingAclIsNeitherAnOutageNorALoss(staging);
    aProviderWithoutATopicHoldsUpNobody(production);
    aChangedPrefixIsAMove(staging);

    staging.shop().delete();
    staging.shop().awaitGone();
    assertThat(staging.stack.ledger().live("shop")).isEmpty();
    assertThat(production.shop().cluster().orElseThrow().path("metadata").has("deletionTimestamp"))
        .isFalse();
    assertThat(production.stack.ledger().history("shop"))
        .noneMatch(entry -> entry.isInstance() && entry.isDelete());
    assertThat(production.logs()).doesNotContain(LOSS, MISSING_ACL);
    assertThat(kafka.admin().listTopics().names().get()).isSubsetOf(printedNames);
    assertThat(kafka.admin().listGroups().all().get())
        .extracting(GroupListing::groupId)
        .contains("staging.machine-svc", "production.machine-svc", "production.gateway-mirror")
        .isSubsetOf(printedNames);
  }

  @Test
  void eachRefusalAtTheStartIsNamed() throws Exception {
    Plane plane = new Plane("trial");
    JsonNode printed = plane.print();
    KafkaSetup setup = new KafkaSetup(CompanyKafka.client(plane.settings), 1, (short) 1, List.of());

    assertThatThrownBy(() -> setup.run(Patience.PATIENCE))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContainingAll(MISSING_ACL, "trial.capi.cluster.desired.v1", "capi topics");
    kafka.grant(printed);
    assertThatThrownBy(() -> setup.run(Patience.PATIENCE))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining("these are missing: trial.capi.cluster.desired.v1");
    List<NewTopic> rejected =
        List.of(new NewTopic("trial.x", 1, (short) 1).configs(Map.of("cleanup.policy", "never")));
    assertThatThrownBy(
            () -> TopicCreation.createMissing(kafka.admin(), rejected, Set.of(), Patience.PATIENCE))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContainingAll("rejects the settings of the topic trial.x", "cleanup.policy");
    kafka.createTopics(printed);
    assertThat(setup.run(Patience.PATIENCE)).isZero();
    assertThatThrownBy(
            () -> setup.run(Patience.PATIENCE, () -> false, List.of(Topics.PROVISIONING_AZURE)))
        .hasMessageContaining("these are missing: trial.capi.provisioning.azure.commands.v1");
  }

  private void theProgramsFollowThePrefix(Plane plane) throws Exception {
    kafka.grant(
        new ObjectMapper()
            .readTree(
                """
                {"principal": "User:staging", "acls": [{"resourceType": "group", "patternType": "literal",
                  "name": "staging.capi-examples", "operations": ["Read"]}]}
                """));
    Path manifest =
        Files.writeString(
            directory.resolve("map.yaml"),
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: submitted}}");
    assertThat(python(plane, "submitter.py", "team/shop", manifest.toString()))
        .contains("ACCEPTED ConfigMap submitted");
    assertThat(python(plane, "notifier.py", "--once")).contains("team/shop ClusterAvailable");
    assertThat(plane.launcher.capi("events", "shop", "-n", "team")).contains("shop-md-0");

    String topic = "staging.capi.machine.commands.v1";
    try (var producer =
        new KafkaProducer<>(kafka.superuser(), new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "team/shop/Machine/x", "unreadable")).get();
    }
    await().until(() -> countRecords(topic + ".dlq") == 1);
    assertThat(plane.launcher.capi("dlq", "list", "--topic", topic)).contains(topic);
    assertThat(plane.launcher.capi("dlq", "redrive")).contains("1 record published");
    await().until(() -> countRecords(topic + ".dlq") == 2);
  }

  private void aMissingAclIsNeitherAnOutageNorALoss(Plane plane) throws Exception {
    kafka.revoke(plane.printed);
    plane.shop().scaleWorkers(2);
    await()
        .untilAsserted(() ->
            assertThat(plane.log(Component.MACHINE))
                .contains(
                    "the check of the topics is blocked: " + MISSING_ACL,
                    "Read on the consumer group staging.machine-svc"));
    await()
        .untilAsserted(
            () -> assertThat(plane.health(Component.MACHINE)).contains("Kafka ACL is missing"));
    assertThat(plane.health(Component.MACHINE)).doesNotContain("does not answer", "rebuilt");

    kafka.grant(plane.printed);
    plane.shop().awaitReady(1, 2);
    await().untilAsserted(() -> assertThat(plane.health(Component.MACHINE)).doesNotContain("ACL"));
    assertThat(plane.logs()).doesNotContain(LOSS, "is being rebuilt", "Kafka does not answer");
  }

  private void aProviderWithoutATopicHoldsUpNobody(Plane plane) throws Exception {
    String topic = "production.capi.provisioning.azure.commands.v1";
    ObjectNode workers =
        plane
            .stack
            .api()
            .get(TestCluster.CORE, "MachineDeployment", "team", "shop-md-0")
            .orElseThrow();
    ObjectNode stray = workers.deepCopy().without(List.of("metadata", "status"));
    stray.putObject("metadata").put("name", "stray");
    stray.withObject("/spec").put("replicas", 1).remove("selector");
    stray.withObject("/spec/template").remove("metadata");
    stray.withObject("/spec/template/spec/infrastructureRef").put("kind", "AzureMachineTemplate");
    String path = "/apis/" + TestCluster.CORE + "/namespaces/team/machinedeployments";
    var answer = plane.stack.http().send("POST", path, "application/json", stray.toString());
    assertThat(answer.code()).as(answer.text()).isEqualTo(201);
    await()
        .untilAsserted(() ->
            assertThat(plane.logs())
                .contains("commands cannot be published yet, because topic " + topic));

    plane.shop().scaleWorkers(1);
    plane
        .shop()
        .await(
            "a worker with a Node",
            () ->
                plane.shop().workerMachines().stream()
                    .anyMatch(one -> one.at("/status/nodeRef").isObject()));

    kafka.createTopics(plane.print("--infrastructure", "aws,azure"));
    await()
        .untilAsserted(() -> assertThat(plane.logs()).contains("the commands that were waiting"));
    await().until(() -> countRecords(topic) > 0);
  }

  private void aChangedPrefixIsAMove(Plane plane) throws Exception {
    plane.stack.close();
    plane.stack = null;
    plane.settings.put("capi.kafka.prefix", "1.");
    plane.start();

    await().untilAsserted(() -> assertThat(plane.logs()).contains("is being rebuilt"));
    await().until(() -> countRecords("1.capi.machine.observed.v1") >= 3);
    await()
        .untilAsserted(() -> assertThat(plane.health(Component.MACHINE)).doesNotContain("rebuilt"));
    plane.shop().awaitReady(1, 2);
    assertThat(plane.stack.ledger().history("shop"))
        .filteredOn(entry -> entry.isInstance() && entry.isCreate())
        .hasSize(3);
  }

  private String python(Plane plane, String program, String... arguments) {
    ProcessBuilder command =
        new ProcessBuilder(
            "capi-python",
            "-B",
            Settings.root().resolve("examples/python/" + program).toString(),
            "--broker=" + kafka.address(),
            "--kafka-prefix=" + plane.settings.get("capi.kafka.prefix"),
            "-Xsecurity.protocol=SASL_PLAINTEXT",
            "-Xsasl.mechanism=SCRAM-SHA-512",
            "-Xsasl.username=" + plane.settings.get("capi.kafka.username"),
            "-Xsasl.password=" + CompanyKafka.PASSWORD);
    command.command().addAll(List.of(arguments));
    return Commands.run(command);
  }

  private long countRecords(String topic) throws Exception {
    TopicPartition only = new TopicPartition(topic, 0);
    return kafka
        .admin()
        .listOffsets(Map.of(only, OffsetSpec.latest()))
        .partitionResult(only)
        .get()
        .offset();
  }

  private static ConditionFactory await() {
    return Patience.await().atMost(Settings.patience()).pollInterval(Duration.ofMillis(500));
  }

  private final class Plane {
    final Map<String, String> settings;
    final Options options;
    final Path home;
    LauncherDirectory launcher;
    JsonNode printed;
    Stack stack;

    Plane(String name) throws Exception {
      home = directory.resolve(name);
      settings = kafka.createUser(name);
      settings.put("capi.kafka.prefix", name + ".");
      settings.put("capi.kafka.partitions", "1");
      Options all = Options.onFreePorts(Settings.root(), home.resolve("state"));
      Set<Component> components = new TreeSet<>(all.components());
      components.remove(Component.KAFKA);
      options = all.withComponents(components);
      planes.add(this);
    }

    JsonNode print(String... flags) throws IOException {
      launcher = LauncherDirectory.create(home, settings);
      List<String> command = new ArrayList<>(List.of("topics", "-o", "json"));
      command.addAll(List.of(flags));
      JsonNode output = new ObjectMapper().readTree(launcher.capi(command.toArray(String[]::new)));
      printedNames.addAll(output.findValuesAsText("name"));
      return output;
    }

    Plane start() throws Exception {
      printed = print();
      kafka.createTopics(printed);
      kafka.grant(printed);
      stack =
          Stack.start(
              options.state().root(),
              List.of("aws"),
              Map.of(),
              _ -> options.withServiceSettings(settings));
      return this;
    }

    TestCluster shop() {
      return new TestCluster(stack, "team", "shop");
    }

    String log(Component component) throws IOException {
      return Files.readString(options.state().log(component));
    }

    String logs() throws IOException {
      StringBuilder all = new StringBuilder();
      for (Component component : options.components()) {
        all.append(component.role() == Component.Role.SERVICE ? log(component) : "");
      }
      return all.toString();
    }

    String health(Component service) throws Exception {
      HttpRequest request =
          HttpRequest.newBuilder(stack.local().address(service).resolve("/q/health")).build();
      return HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
