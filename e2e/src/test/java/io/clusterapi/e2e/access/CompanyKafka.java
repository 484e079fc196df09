package io.clusterapi.e2e.access;

import static io.clusterapi.embedded.test.Patience.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.embedded.BrokerSecurity;
import io.clusterapi.embedded.EmbeddedKafka;
import io.clusterapi.embedded.KafkaSettings;
import io.clusterapi.schemas.kafka.KafkaConnection;
import io.clusterapi.text.TextFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.internals.SecurityUtils;

/** A real broker with ACLs, and a Kafka team that knows only what {@code capi topics} prints. */
final class CompanyKafka implements AutoCloseable {
  static final String PASSWORD = "a-password-for-the-test";

  private final EmbeddedKafka broker;
  private final Admin admin;

  CompanyKafka(Path directory) {
    broker =
        EmbeddedKafka.start(
            KafkaSettings.in(directory)
                .withProperties(Map.of("auto.create.topics.enable", "false"))
                .withSecurity(Optional.of(new BrokerSecurity(PASSWORD, Optional.empty()))));
    admin = Admin.create(superuser());
  }

  Admin admin() {
    return admin;
  }

  String address() {
    return broker.bootstrapServers();
  }

  Map<String, Object> superuser() {
    Map<String, String> settings = settings(BrokerSecurity.SUPERUSER);
    settings.put("capi.kafka.sasl.mechanism", BrokerSecurity.SUPERUSER_MECHANISM);
    return client(settings);
  }

  static Map<String, Object> client(Map<String, String> settings) {
    return new HashMap<>(
        KafkaConnection.properties(TextFiles::read, key -> Optional.ofNullable(settings.get(key))));
  }

  /** Returns the {@code capi.kafka.*} settings of a new user without ACLs. */
  Map<String, String> createUser(String name) throws Exception {
    ScramCredentialInfo hash = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    admin
        .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(name, hash, PASSWORD)))
        .all()
        .get();
    await().until(() -> admin.describeUserScramCredentials().all().get().containsKey(name));
    return settings(name);
  }

  private Map<String, String> settings(String user) {
    return new HashMap<>(
        Map.of(
            "capi.kafka.bootstrap-servers",
            address(),
            "capi.kafka.security-protocol",
            "SASL_PLAINTEXT",
            "capi.kafka.username",
            user,
            "capi.kafka.password",
            PASSWORD));
  }

  /** Creates the printed topics that do not exist yet. */
  void createTopics(JsonNode printed) throws Exception {
    var existing = admin.listTopics().names().get();
    List<NewTopic> topics = new ArrayList<>();
    for (JsonNode topic : printed.path("topics")) {
      Map<String, String> config = new HashMap<>();
      topic.path("config").forEachEntry((key, value) -> config.put(key, value.asText()));
      topics.add(
          new NewTopic(
                  topic.path("name").asText(),
                  topic.path("partitions").asInt(),
                  topic.path("replicationFactor").shortValue())
              .configs(config));
    }
    topics.removeIf(topic -> existing.contains(topic.name()));
    admin.createTopics(topics).all().get();
    List<String> names = topics.stream().map(NewTopic::name).toList();
    await().until(() -> admin.listTopics().names().get().containsAll(names));
  }

  void grant(JsonNode printed) throws Exception {
    List<AclBinding> acls = aclsOf(printed);
    admin.createAcls(acls).all().get();
    await().until(() -> admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(acls));
  }

  void revoke(JsonNode printed) throws Exception {
    admin.deleteAcls(aclsOf(printed).stream().map(AclBinding::toFilter).toList()).all().get();
  }

  private static List<AclBinding> aclsOf(JsonNode printed) {
    List<AclBinding> acls = new ArrayList<>();
    for (JsonNode acl : printed.path("acls")) {
      ResourcePattern resource =
          new ResourcePattern(
              ResourceType.fromString(acl.path("resourceType").asText().replace('-', '_')),
              acl.path("name").asText(),
              PatternType.fromString(acl.path("patternType").asText().toUpperCase(Locale.ROOT)));
      for (JsonNode name : acl.path("operations")) {
        AclOperation operation = SecurityUtils.operation(name.asText());
        acls.add(
            new AclBinding(
                resource,
                new AccessControlEntry(
                    printed.path("principal").asText(), "*", operation, AclPermissionType.ALLOW)));
      }
    }
    return acls;
  }

  @Override
  public void close() {
    admin.close();
    broker.close();
  }
}
