package io.clusterapi.schemas.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.schemas.WrongSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaConnectionTest {
  private static final String KEY =
      "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";

  @TempDir private Path folder;

  @Test
  void withoutSecuritySettingsNoSecurityPropertiesAreSet() {
    assertThat(properties(Map.of("bootstrap-servers", "one:9092,two:9092")))
        .isEqualTo(Map.of("bootstrap.servers", "one:9092,two:9092"));
  }

  @Test
  void anAuthorityIsEnoughForTls() throws IOException {
    assertThat(properties(Map.of("tls.ca", file("ca", "certificates"))))
        .containsEntry("security.protocol", "SSL")
        .containsEntry("ssl.truststore.type", "PEM")
        .containsEntry("ssl.truststore.certificates", "certificates\n")
        .doesNotContainKey("ssl.keystore.type");
  }

  @Test
  void aUserNeedsTlsByDefault() throws IOException {
    Map<String, String> user = Map.of("username", "capi", "password-file", file("pw", "secret\n"));
    Map<String, String> open = new HashMap<>(user);
    open.put("security-protocol", "sasl_plaintext");

    assertThat(properties(user))
        .containsEntry("security.protocol", "SASL_SSL")
        .containsEntry("sasl.mechanism", "SCRAM-SHA-512");
    assertThat(properties(open)).containsEntry("security.protocol", "SASL_PLAINTEXT");
  }

  @Test
  void anyCharacterOfAPasswordReachesKafka() {
    String password = "a\"b\\c;d=e ${f}";
    Map<String, String> properties =
        properties(Map.of("username", "capi", "password", password, "sasl.mechanism", "plain"));

    assertThat(
            JaasContext.loadClientContext(
                    Map.of("sasl.jaas.config", new Password(properties.get("sasl.jaas.config"))))
                .configurationEntries()
                .getFirst()
                .getOptions()
                .get("password"))
        .isEqualTo(password);
  }

  @Test
  void settingsThatContradictEachOtherAreRefusedByName() throws IOException {
    String file = file("ca", "certificates");

    refused(
        Map.of("security-protocol", "PLAINTEXT", "tls.ca", file),
        "capi.kafka.security-protocol is PLAINTEXT, so the capi.kafka.tls.* settings would be ignored");
    refused(
        Map.of("security-protocol", "SSL", "username", "capi"),
        "capi.kafka.security-protocol is SSL, so capi.kafka.username would be ignored");
    refused(Map.of("security-protocol", "SASL_SSL"), "set capi.kafka.username");
    refused(Map.of("username", "capi"), "set capi.kafka.password-file");
    refused(
        Map.of("username", "capi", "password", "a", "password-file", file),
        "capi.kafka.password-file and capi.kafka.password are both set");
    refused(Map.of("tls.certificate", file), "capi.kafka.tls.key must be set together");
    refused(
        Map.of("security-protocol", "TLS"),
        "capi.kafka.security-protocol is TLS; it must be one of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL");
    refused(
        Map.of("username", "capi", "password", "a", "sasl.mechanism", "GSSAPI"),
        "capi.kafka.sasl.mechanism is GSSAPI; it must be one of SCRAM-SHA-512");
    refused(
        Map.of("username", "capi", "password", "a", "sasl.mechanism", "OAUTHBEARER"),
        "set capi.kafka.oauth.token-endpoint");
  }

  @Test
  void aFileThatCannotBeReadIsNamedWithItsSetting() throws IOException {
    String absent = folder.resolve("absent").toString();

    refused(Map.of("tls.ca", absent), "capi.kafka.tls.ca: cannot read " + absent);
    refused(Map.of("tls.ca", file("empty", "\n")), "capi.kafka.tls.ca: ");
    refused(
        Map.of("tls.certificate", file("a", "b"), "tls.key", file("c", "no key")),
        "capi.kafka.tls.key: the file has no private key");
    refused(
        Map.of(
            "tls.certificate",
            file("a", "b"),
            "tls.key",
            file("d", KEY.replace("PRIVATE", "ENCRYPTED PRIVATE"))),
        "capi.kafka.tls.key: the key is encrypted with a passphrase");
  }

  private void refused(Map<String, String> settings, String message) {
    assertThatThrownBy(() -> properties(settings))
        .isInstanceOf(WrongSetting.class)
        .hasMessageContaining(message);
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static Map<String, String> properties(Map<String, String> settings) {
    return KafkaConnection.properties(
        Files::readString,
        key -> Optional.ofNullable(settings.get(key.substring("capi.kafka.".length()))));
  }
}
