package io.clusterapi.local.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CloudAccessTest {
  private static final Map<String, String> KEYS =
      Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "real");

  @Test
  void onlyARealClusterGetsRealKeys() {
    assertThat(new CloudAccess(false, Map.of(), KEYS).credentials("aws")).isEqualTo(KEYS);
    assertThat(new CloudAccess(true, Map.of(), KEYS).credentials("aws"))
        .doesNotContainValue("real");
  }

  @Test
  void keysOfASessionAreNotCopied() {
    Map<String, String> session = new HashMap<>(KEYS);
    session.put("AWS_SESSION_TOKEN", "token");
    assertThat(new CloudAccess(false, Map.of(), session).credentials("aws")).isEmpty();
  }

  @Test
  void aMissingCredentialIsNamed() {
    CloudAccess access = new CloudAccess(false, Map.of(), Map.of("VSPHERE_USERNAME", "me"));
    assertThatThrownBy(() -> access.credentials("vsphere"))
        .hasMessageContaining("capi.vsphere.password");
    assertThatThrownBy(() -> access.credentials("maas")).hasMessageContaining("capi.maas.endpoint");
  }

  @Test
  void settingsOfTheCloudsMoveOnWithoutSecretsAndFiles() {
    Map<String, String> settings =
        Map.of(
            "capi.maas.api-key",
            "a:b:c",
            "capi.maas.call-timeout",
            "5S",
            "capi.azure.federated-token-file",
            "token",
            "capi.kafka.partitions",
            "1");
    assertThat(new CloudAccess(false, settings, Map.of()).initOptions())
        .containsExactly("--set=capi.maas.call-timeout=5S");
  }
}
