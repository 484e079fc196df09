package io.clusterapi.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.schemas.Topics;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MirrorSettingsTest {
  private static MirrorSettings read(String url, Map<String, String> more) {
    return MirrorSettings.read(
        key -> Optional.ofNullable(key.equals(MirrorSettings.REGISTRY) ? url : more.get(key)));
  }

  @Test
  void requestsToServicesAreNotMirrored() {
    assertThat(read("http://127.0.0.1:1/", Map.of()).topics())
        .contains(Topics.MACHINE_OBSERVED, Topics.AUDIT, Topics.HISTORY, Topics.MANIFEST_RESULTS)
        .doesNotContain(Topics.MANIFESTS, Topics.MACHINE_COMMANDS, Topics.PROVISIONING_AWS);
    assertThatThrownBy(
            () -> read("http://127.0.0.1:1", Map.of("capi.mirror.topics", "capi.manifests.v1")))
        .hasMessageStartingWith("capi.mirror.topics: capi.manifests.v1 is not a public topic");
  }

  @Test
  void aPasswordInTheAddressIsRefusedAndNotShown() {
    assertThatThrownBy(() -> read("https://me:hunter2@127.0.0.1:1", Map.of()))
        .hasMessageStartingWith("capi.mirror.registry.url: expected")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void aUserNeedsAPassword() {
    assertThatThrownBy(
            () -> read("http://127.0.0.1:1", Map.of("capi.mirror.registry.username", "me")))
        .hasMessageContaining("capi.mirror.registry.password-file");
  }
}
