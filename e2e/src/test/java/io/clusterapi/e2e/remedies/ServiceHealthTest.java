package io.clusterapi.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.StackStatus;
import io.clusterapi.local.StateFolder;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service that cannot do a job says so and stays ready. It is healthy after the remedy. */
@Tag("ci")
@Simulated
class ServiceHealthTest {
  private static final Component SERVICE = Component.CONTROL_PLANE;

  private Stack stack;
  private Path keys;

  @BeforeEach
  void begin(Stack stack) {
    this.stack = stack;
    keys = stack.local().options().state().secretsKey();
    assertThat(troubles(SERVICE)).isEmpty();
  }

  @AfterEach
  void allAreHealthyAgain() {
    stack.local().options().components().stream()
        .filter(Component.services()::contains)
        .forEach(service ->
            await(service.id())
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(troubles(service)).isEmpty()));
  }

  @Test
  void aKeyFileThatIsGoneIsNamed() throws IOException {
    String text = Files.readString(keys);
    Files.delete(keys);

    awaitTrouble(
        SERVICE, "the file in the setting capi.secrets.key-file cannot be used (there is no such");

    StateFolder.writePrivately(keys, text);
  }

  @Test
  void aBrokenTokenFileIsNamedAlsoByTheGateway() throws IOException {
    Path tokens = stack.local().options().state().internalToken();
    String text = Files.readString(tokens);
    StateFolder.writePrivately(tokens, "short");

    awaitTrouble(SERVICE, "capi.internal.token-file");
    awaitTrouble(Component.GATEWAY, "capi.internal.token-file");

    StateFolder.writePrivately(tokens, text);
  }

  @Test
  void withoutKafkaAWriterIsToldThatTheChangeWaits() {
    List<String> warnings = new ArrayList<>();
    ApiClient api =
        ApiClient.of(Kubeconfig.read(stack.local().kubeconfig(), Optional.empty()), warnings::add);
    stack.local().stopKafka();
    api.create(template("first"));

    awaitTrouble(SERVICE, "could not publish its changes to Kafka");
    api.create(template("second"));

    assertThat(warnings).singleElement().asString().contains("controlplane-svc is not healthy");
    stack.local().startKafka();
  }

  @Test
  void aSecretThatNoKeyOpensIsNamedUntilItsKeyIsAdded() throws Exception {
    String key = "D".repeat(42) + "A=\n";
    stack.api().create(secret("locked"));
    sealWith(key, "locked");

    assertThatThrownBy(() -> stack.api().list("v1", "Secret", "default"))
        .hasMessageContainingAll("capi.secrets.key-file", "another line");
    awaitTrouble(SERVICE, "Add the key that encrypted them to that file as another line");

    StateFolder.writePrivately(keys, Files.readString(keys).strip() + "\n" + key);
    await()
        .ignoreExceptions()
        .until(() -> stack.api().get("v1", "Secret", "default", "locked").isPresent());
  }

  /** Stores a Secret as another replica would, whose file has a new key already. */
  private void sealWith(String key, String name) throws GeneralSecurityException, SQLException {
    String uid =
        stack.api().get("v1", "Secret", "default", name).orElseThrow().at("/metadata/uid").asText();
    byte[] nonce = new byte[12];
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(Base64.getMimeDecoder().decode(key), "AES"),
        new GCMParameterSpec(128, nonce));
    cipher.updateAAD(uid.getBytes(StandardCharsets.UTF_8));
    byte[] body = cipher.doFinal("{}".getBytes(StandardCharsets.UTF_8));
    byte[] sealed = ByteBuffer.allocate(nonce.length + body.length).put(nonce).put(body).array();
    try (Connection database =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:%d/capi"
                    .formatted(stack.local().port(Component.POSTGRES)),
                "capi",
                ManagementPki.secret(stack.local().options().state().postgresPassword()));
        PreparedStatement update =
            database.prepareStatement(
                "update controlplane_svc.resource set object = jsonb_set(object::jsonb, '{sealed}', to_jsonb(?::text))::text where uid::text = ?")) {
      update.setString(1, Base64.getEncoder().encodeToString(sealed));
      update.setString(2, uid);
      assertThat(update.executeUpdate()).isEqualTo(1);
    }
  }

  private static ObjectNode template(String name) {
    ObjectNode template = Mapper.json().createObjectNode();
    template.put("apiVersion", TestCluster.BOOTSTRAP).put("kind", "KubeadmConfigTemplate");
    template.putObject("metadata").put("name", name).put("namespace", "default");
    template.withObject("/spec/template/spec").put("format", "cloud-config");
    return template;
  }

  private static ObjectNode secret(String name) {
    ObjectNode secret =
        Mapper.json().createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", name).put("namespace", "default");
    secret.putObject("data").put("value", "eA==");
    return secret;
  }

  /** What {@code ./capi status} shows. */
  private List<String> troubles(Component service) {
    return StackStatus.troubles(service, stack.local().port(service), stack.local().pki());
  }

  private void awaitTrouble(Component service, String text) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(troubles(service)).anyMatch(why -> why.contains(text)));
    assertThat(StackStatus.isReady(service, stack.local().port(service), stack.local().pki()))
        .as("ready, so that clients hear the cause")
        .isTrue();
  }
}
