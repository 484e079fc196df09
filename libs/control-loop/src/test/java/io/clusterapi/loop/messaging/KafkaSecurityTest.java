package io.clusterapi.loop.messaging;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.ClientListener;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.embedded.test.Patience;
import io.clusterapi.embedded.test.TestAuthority;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.schemas.kafka.KafkaSetup;
import io.clusterapi.text.TextFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a service is told at its start by a broker that wants TLS and a password. */
@Tag("ci")
class KafkaSecurityTest {

  @TempDir private static Path folder;

  private static TestAuthority authority;
  private static EmbeddedKafka kafka;
  private static Map<String, String> right;

  @BeforeAll
  static void start() {
    authority = TestAuthority.in(folder, "authority");
    TestAuthority.Identity server = authority.issue("server", "127.0.0.1");
    kafka =
        EmbeddedKafka.start(
            KafkaSettings.in(folder.resolve("kafka"))
                .with(next ->
                    next.clients(
                        ClientListener.tls(server.certificate(), server.key(), null)
                            .withUser("capi", "a-secret"))));
    right =
        Map.of(
            "bootstrap-servers",
            kafka.bootstrapServers(),
            "tls.ca",
            authority.certificate().toString(),
            "username",
            "capi",
            "password",
            "a-secret");
  }

  @AfterAll
  static void stop() {
    kafka.kill();
  }

  @Test
  void eachMechanismOfPasswordsIsTaken() throws Exception {
    for (String mechanism : new String[] {"SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN"}) {
      setUp(Map.of("sasl.mechanism", mechanism), -1);
    }
    try (Admin admin = Admin.create(new HashMap<>(properties(Map.of())))) {
      assertThat(admin.listTopics().names().get()).contains(Topics.MACHINE_DESIRED.name());
    }
  }

  @Test
  void aWrongSettingIsNamed() {
    TestAuthority other = TestAuthority.in(folder, "other");

    refused(Map.of("password", "wrong"), "rejects the user in capi.kafka.username");
    refused(Map.of("username", "nobody"), "rejects the user in capi.kafka.username");
    refused(Map.of("tls.ca", other.certificate().toString()), "Set capi.kafka.tls.ca");
    refused(Map.of("tls.ca", ""), "Set capi.kafka.tls.ca");
    refused(
        Map.of("bootstrap-servers", "localhost:" + kafka.port()),
        "Use one of the certificate's names in capi.kafka.bootstrap-servers");
  }

  @Test
  void topicsThatWouldLoseStatesAreCorrectedOrRefused() throws Exception {
    String topic = Topics.MACHINE_OBSERVED.name();
    try (Admin admin = Admin.create(new HashMap<>(properties(Map.of())))) {
      setUp(Map.of(), -1);
      admin.deleteTopics(List.of(topic)).all().get();
      // As a client's first record makes it.
      admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
      Patience.await().until(() -> admin.listTopics().names().get().contains(topic));
      setUp(Map.of(), -1);
      ConfigResource settings = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      assertThat(
              admin
                  .describeConfigs(List.of(settings))
                  .all()
                  .get()
                  .get(settings)
                  .get("cleanup.policy")
                  .value())
          .isEqualTo("compact");

      // A policy that somebody has chosen stays.
      admin.deleteTopics(List.of(topic)).all().get();
      admin
          .createTopics(
              List.of(
                  new NewTopic(topic, 1, (short) 1).configs(Map.of("cleanup.policy", "delete"))))
          .all()
          .get();

      try {
        assertThatThrownBy(() -> setUp(Map.of(), -1))
            .isInstanceOf(WrongSetting.class)
            .hasMessageContaining("Topic " + topic + " has cleanup.policy=delete")
            .hasMessageContaining("--add-config cleanup.policy=compact");

      } finally {
        admin.deleteTopics(List.of(topic)).all().get();
      }
    }
    setUp(Map.of(), 1);
    assertThatThrownBy(() -> setUp(Map.of(), 3))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining(
            "keeps 1 copies of each record, but capi.kafka.replication requires 3");
  }

  private static void refused(Map<String, String> wrong, String message) {
    assertThatThrownBy(() -> setUp(wrong, -1))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("a-secret");
  }

  private static void setUp(Map<String, String> changes, int replication) throws Exception {
    new KafkaSetup(properties(changes), 1, (short) replication, List.of("test")).run(PATIENCE);
  }

  private static Map<String, String> properties(Map<String, String> changes) {
    Map<String, String> settings = new HashMap<>(right);
    settings.putAll(changes);
    return KafkaConnection.properties(
        TextFiles::read,
        key -> Optional.ofNullable(settings.get(key.substring("capi.kafka.".length()))));
  }
}
