package io.clusterapi.e2e.access;

import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.BrokerSecurity;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.embedded.test.TestAuthority;
import io.clusterapi.local.access.TopicEndpoint;
import io.clusterapi.local.access.TopicRole;
import io.clusterapi.local.access.TopicUsers;
import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that has run without logins is restarted with logins, ACLs and an external listener. */
@Tag("ci")
class SecuredBrokerTest {
  private static final String STATES = Topics.CLUSTER_OBSERVED.name();
  private static final String MANIFESTS = Topics.MANIFESTS.name();
  private static final String PASSWORD = "a \"quoted\" \\ password";

  @TempDir static Path directory;
  private static KafkaSettings secured;
  private static EmbeddedKafka broker;
  private static Admin superuser;
  private static TopicUsers users;
  private static TopicEndpoint external;

  @BeforeAll
  static void secureExistingData() throws Exception {
    KafkaSettings settings = KafkaSettings.in(directory.resolve("kafka"));
    try (EmbeddedKafka open = EmbeddedKafka.start(settings);
        Admin admin = Admin.create(parse("bootstrap.servers=" + open.bootstrapServers()))) {
      admin
          .createTopics(
              Stream.of(STATES, MANIFESTS, Topics.AUDIT.name())
                  .map(name -> new NewTopic(name, 1, (short) 1))
                  .toList())
          .all()
          .get();
      send(parse("bootstrap.servers=" + open.bootstrapServers()), STATES);
    }
    TestAuthority ca = TestAuthority.in(directory, "ca");
    TestAuthority.Identity server = ca.issue("server", "localhost");
    int port = Ports.free();
    external =
        new TopicEndpoint(
            "localhost:" + port, true, Optional.of(Files.readString(ca.certificate())));
    secured =
        settings.withSecurity(
            Optional.of(
                new BrokerSecurity(
                    PASSWORD,
                    Optional.of(
                        new BrokerSecurity.ExternalListener(
                            "127.0.0.1", "localhost", port, server.certificate(), server.key())))));
    start();
  }

  private static void start() {
    broker = EmbeddedKafka.start(secured);
    superuser = Admin.create(asSuperuser(PASSWORD));
    users = new TopicUsers(superuser);
  }

  @AfterAll
  static void stop() {
    superuser.close();
    broker.close();
  }

  @Test
  void everyListenerNeedsALogin() throws Exception {
    Path file = directory.resolve("kafka/server.properties");
    String controller =
        parse(Files.readString(file))
            .getProperty("controller.quorum.voters")
            .substring("1@".length());

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    for (String target :
        List.of(
            "bootstrap.servers=" + broker.bootstrapServers(),
            "bootstrap.controllers=" + controller)) {
      Properties wrong = asSuperuser("wrong");
      wrong.remove("bootstrap.servers");
      wrong.putAll(parse(target));
      assertThatThrownBy(() -> connect(wrong))
          .hasCauseInstanceOf(SaslAuthenticationException.class);
      assertThatThrownBy(() ->
              connect(parse(target + "\ndefault.api.timeout.ms=1000\nrequest.timeout.ms=1000")))
          .hasMessageContaining("Timed out");
    }
    Properties outside = login(create("outside", TopicRole.reader));
    List.of("sasl.mechanism", "sasl.jaas.config")
        .forEach(key -> outside.put(key, asSuperuser(PASSWORD).get(key)));
    assertThatThrownBy(() -> connect(outside)).hasMessageContaining("not enabled in the server");
  }

  @Test
  void aReaderGetsTheOldRecordsAndNothingBeyondItsRole() throws Exception {
    Properties reader = login(create("gateway", TopicRole.reader));

    try (var consumer = subscribe(reader, STATES)) {
      assertThat(consumer.poll(Patience.PATIENCE)).hasSize(1);
    }
    assertThatThrownBy(() -> send(reader, MANIFESTS))
        .hasMessageContaining("AuthorizationException");
    try (var consumer = subscribe(reader, Topics.AUDIT.name())) {
      assertThatThrownBy(() -> consumer.poll(Patience.PATIENCE))
          .isInstanceOf(TopicAuthorizationException.class);
    }
    reader.put("group.id", "gateway");
    try (var consumer = subscribe(reader, STATES)) {
      assertThatThrownBy(() -> consumer.poll(Patience.PATIENCE))
          .isInstanceOf(GroupAuthorizationException.class);
    }
    assertThatThrownBy(() -> users.create("gateway", Set.of(TopicRole.submitter)))
        .hasMessageContaining("exists");
  }

  @Test
  void aUserOfAPrefixReadsOnlyItsTopicsAndInItsGroups() throws Exception {
    String topic = "staging." + STATES;
    superuser.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    send(asSuperuser(PASSWORD), topic);
    TopicUsers staging = new TopicUsers(superuser, new KafkaPrefix("staging."));
    TopicUsers.Credentials created = staging.create("prefixed", Set.of(TopicRole.reader));
    await().until(() -> staging.list().contains(created.user()));
    Properties reader = login(created);

    assertThat(reader).containsEntry("group.id", "staging.user.prefixed.default");
    try (var consumer = subscribe(reader, topic)) {
      assertThat(consumer.poll(Patience.PATIENCE)).hasSize(1);
    }
    try (var consumer = subscribe(reader, STATES)) {
      assertThatThrownBy(() -> consumer.poll(Patience.PATIENCE))
          .isInstanceOf(TopicAuthorizationException.class);
    }
  }

  @Test
  void aRevokedUsersOpenConnectionLosesItsAccessEvenIfTheNameReturns() throws Exception {
    TopicUsers.Credentials first = create("ci", TopicRole.submitter);
    assertThatThrownBy(() -> send(login(first), STATES))
        .hasCauseInstanceOf(TopicAuthorizationException.class);
    try (var producer =
        new KafkaProducer<>(login(first), new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(MANIFESTS, "before")).get();

      users.revoke("ci");
      await().until(() -> users.list().stream().noneMatch(user -> user.name().equals("ci")));
      send(login(create("ci", TopicRole.submitter)), MANIFESTS);

      assertThatThrownBy(() -> producer.send(new ProducerRecord<>(MANIFESTS, "after")).get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }
    assertThatThrownBy(() -> connect(login(first)))
        .hasCauseInstanceOf(SaslAuthenticationException.class);
  }

  @Test
  void revokedUsersTakeNoOtherUserAlongAtARestart() throws Exception {
    TopicUsers.Credentials kept = create("kept", TopicRole.submitter);
    // Kafka replays its users in the order of a hash, and a revoked one must come first.
    for (int i = 0; i < 30; i++) {
      users.revoke(create("former", TopicRole.reader).user().name());
      await().until(() -> users.list().stream().noneMatch(user -> user.name().equals("former")));
    }
    List<TopicUsers.TopicUser> before = users.list();

    stop();
    start();

    assertThat(users.list()).isEqualTo(before);
    send(login(kept), MANIFESTS);
  }

  @Test
  void aReplacedCertificateIsServedWithoutARestart() throws Exception {
    TopicUsers.Credentials user = create("renewal", TopicRole.auditor);
    TestAuthority next = TestAuthority.in(directory, "next-ca");

    next.issue("server", "localhost");
    external =
        new TopicEndpoint(
            external.address(), true, Optional.of(Files.readString(next.certificate())));

    await()
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .until(() -> connect(login(user)) != null);
  }

  @Test
  void kcatLogsInWithThePrintedSettingsButNotWithAnotherPassword() throws Exception {
    TopicUsers.Credentials user = create("kcat", TopicRole.reader);

    assertThat(readWithKcat(user)).contains("value record");
    assertThat(readWithKcat(new TopicUsers.Credentials(user.user(), "wrong")))
        .contains("Authentication failed")
        .doesNotContain("value record");
  }

  private static String readWithKcat(TopicUsers.Credentials user) throws IOException {
    Files.writeString(directory.resolve("topics-ca.crt"), external.ca().orElseThrow());
    Files.writeString(
        directory.resolve("kcat.conf"), external.clientSettings(user, TopicEndpoint.Format.kcat));
    Process kcat =
        new ProcessBuilder(
                "timeout",
                "60",
                "kcat",
                "-F",
                "kcat.conf",
                "-X",
                "broker.address.family=v4",
                "-C",
                "-e",
                "-m",
                "10",
                "-t",
                STATES,
                "-f",
                "value %s")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(kcat.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static TopicUsers.Credentials create(String name, TopicRole role) {
    TopicUsers.Credentials created = users.create(name, Set.of(role));
    await().until(() -> users.list().contains(created.user()));
    return created;
  }

  private static Properties login(TopicUsers.Credentials user) throws IOException {
    return parse(
        external.clientSettings(user, TopicEndpoint.Format.java) + "auto.offset.reset=earliest");
  }

  private static Properties asSuperuser(String password) {
    Map<String, String> settings =
        Map.of(
            "capi.kafka.bootstrap-servers",
            broker.bootstrapServers(),
            "capi.kafka.security-protocol",
            "SASL_PLAINTEXT",
            "capi.kafka.sasl.mechanism",
            BrokerSecurity.SUPERUSER_MECHANISM,
            "capi.kafka.username",
            BrokerSecurity.SUPERUSER,
            "capi.kafka.password",
            password);
    Properties client = new Properties();
    client.putAll(
        KafkaConnection.properties(TextFiles::read, key -> Optional.ofNullable(settings.get(key))));
    return client;
  }

  private static Properties parse(String text) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(text));
    return properties;
  }

  private static String connect(Properties client) throws Exception {
    try (Admin admin = Admin.create(client)) {
      return admin.describeCluster().clusterId().get();
    }
  }

  private static void send(Properties client, String topic) throws Exception {
    try (var producer =
        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "record")).get();
    }
  }

  private static KafkaConsumer<String, String> subscribe(Properties client, String topic) {
    var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    return consumer;
  }
}
