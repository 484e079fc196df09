package io.clusterapi.vsphere.cloud.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapOptionsTest {
  private static final String KEY = "guestinfo.userdata";
  private static final String HEADER = "## template: jinja\n#cloud-config\n";
  private static final String FILES =
      "write_files:\n- path: /ca.key\n  content: |\n    bootcmd:\n    the key\n";
  private static final String JOIN = "runcmd:\n- kubeadm join --token the-token\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bootcmd:\n- modprobe rbd\n- |-\n  echo one\n\n  echo {{ local_hostname }}\n",
        "bootcmd:\n  - \"modprobe rbd\"\n",
        "bootcmd: [modprobe rbd]\n"
      })
  void onlyTheCommandsOfEachBootStay(String commands) {
    String data = HEADER + FILES + commands + JOIN;
    Map<String, String> kept = options(HEADER + commands);
    String asUpstream = Base64.getEncoder().encodeToString(data.getBytes(UTF_8));

    assertThat(changes(options(data))).isEqualTo(kept);
    assertThat(changes(Map.of(KEY, asUpstream, KEY + ".encoding", "base64"))).isEqualTo(kept);
    assertThat(changes(kept)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {HEADER + FILES + JOIN, "#!/bin/sh\nbootcmd:\n echo the key\n"})
  void otherDataIsRemovedWhole(String data) {
    assertThat(changes(options(data))).isEqualTo(Map.of(KEY, ""));
  }

  @Test
  void undecodableDataIsRemovedWhole() {
    assertThat(changes(Map.of(KEY, "the key", KEY + ".encoding", "gzip+base64")))
        .isEqualTo(Map.of(KEY, ""));
  }

  @Test
  void aMachineWithoutDataNeedsNoChange() {
    assertThat(changes(Map.of(KEY + ".encoding", "base64"))).isEmpty();
  }

  private static Map<String, String> options(String data) {
    return BootstrapOptions.of(data.getBytes(UTF_8));
  }

  private static Map<String, String> changes(Map<String, String> options) {
    return BootstrapOptions.afterFirstBoot(key -> options.getOrDefault(key, ""));
  }
}
