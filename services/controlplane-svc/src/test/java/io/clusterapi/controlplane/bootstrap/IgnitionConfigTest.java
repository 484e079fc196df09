package io.clusterapi.controlplane.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IgnitionConfigTest {
  private static BootstrapData.Input input(String version) {
    KubeadmConfigSpec spec = Specs.spec(Specs.resource("ignition-spec.yaml"));
    spec.ignition.version = version;
    return Specs.input(spec, "v1.31.2");
  }

  private static JsonNode init(String version) {
    return Specs.tree(BootstrapData.init(input(version)));
  }

  private static List<JsonNode> entries(JsonNode list, String key, String value) {
    return list.valueStream().filter(entry -> entry.path(key).asText().equals(value)).toList();
  }

  private static JsonNode file(JsonNode config, String path) {
    List<JsonNode> files = entries(config.at("/storage/files"), "path", path);
    return files.getLast();
  }

  private static String text(JsonNode resource) {
    String encoded = resource.path("source").asText().substring("data:;base64,".length());
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  private static String content(JsonNode config, String path) {
    return text(file(config, path).path("contents"));
  }

  @Test
  void oneScriptRunsKubeadmOnceBetweenTheUsersCommands() {
    JsonNode config = init(null);

    assertThat(config.at("/ignition/version").asText()).isEqualTo("2.3.0");
    assertThat(content(config, "/etc/kubeadm.sh").lines())
        .containsExactly(
            "#!/bin/bash",
            "set -e",
            "echo before",
            "kubeadm init --config /etc/kubeadm.yml --v 5",
            "mkdir -p /run/cluster-api",
            "echo success > /run/cluster-api/bootstrap-success.complete",
            "mv /etc/kubeadm.yml /tmp/",
            "echo after");
    assertThat(content(config, "/etc/kubeadm.yml"))
        .contains("ClusterConfiguration", "InitConfiguration");
    assertThat(file(config, "/etc/kubeadm.yml").path("mode").asInt()).isEqualTo(0600);
    assertThat(content(config, "/etc/kubernetes/pki/ca.key")).isEqualTo("ca key\n");
  }

  @Test
  void aWorkerJoinsWithoutTheClustersKeys() {
    JsonNode config = Specs.tree(BootstrapData.joinWorker(input(null), Specs.DISCOVERY));

    assertThat(content(config, "/etc/kubeadm.sh"))
        .contains("kubeadm join --config /etc/kubeadm.yml");
    assertThat(config.toString()).doesNotContain("/etc/kubernetes/pki");
  }

  @Test
  void theUsersFilesArriveUnchanged() {
    JsonNode config = init(null);
    JsonNode chart = entries(config.at("/storage/files"), "path", "/etc/chart").getFirst();

    assertThat(text(chart.path("contents"))).isEqualTo("{{ .Values[\"a\"] }}\n");
    assertThat(chart.at("/user/name").asText()).isEqualTo("core");
    assertThat(chart.at("/group/id").asInt()).isEqualTo(500);
    assertThat(content(config, "/etc/binary")).isEqualTo("hello");
    assertThat(content(config, "/etc/replaced")).isEqualTo("second");
    assertThat(content(config, "/etc/sudoers.d/core")).isEqualTo("core ALL=(ALL) ALL\n");
  }

  @Test
  void aMountUnitHasTheEscapedNameOfItsFolder() {
    assertThat(entries(init(null).at("/systemd/units"), "name", "var-lib-etcd\\x2ddisk.mount"))
        .singleElement()
        .extracting(unit -> unit.path("contents").asText())
        .asString()
        .contains("What=/dev/sdb1\nWhere=/var/lib/etcd-disk\nOptions=noatime\n");
  }

  @Test
  void version3MergesEntriesOfOneName() {
    JsonNode config = init("3.3");
    List<JsonNode> kubeadm = entries(config.at("/systemd/units"), "name", "kubeadm.service");

    assertThat(kubeadm).hasSize(1);
    assertThat(kubeadm.getFirst().path("contents").asText())
        .as("/etc may be mounted noexec")
        .contains("ExecStart=/bin/bash /etc/kubeadm.sh");
    assertThat(kubeadm.getFirst().fieldNames())
        .toIterable()
        .contains("enabled", "contents", "dropins");
    assertThat(config.at("/passwd/users/0/sshAuthorizedKeys"))
        .isEqualTo(Specs.tree("[key-1, key-2]"));
    assertThat(config.at("/storage/disks/0/partitions"))
        .isEqualTo(Specs.tree("[{number: 1, label: etcd, sizeMiB: 10240}]"));
    assertThat(content(config, "/etc/replaced")).isEqualTo("second");
    assertThat(content(config, "/etc/chart")).startsWith("{{");
    assertThat(text(file(config, "/etc/chart").at("/append/0"))).isEqualTo("more");
    assertThat(file(config, "/etc/environment").has("contents")).isFalse();
    assertThat(content(config, "/etc/systemd/network/10-eth.network")).contains("Name=eth0");
  }

  @Test
  void aFileThatIsNotBase64IsNamedButNotQuoted() {
    KubeadmConfigSpec spec =
        Specs.spec("{format: ignition, files: [{path: /a, encoding: base64, content: 'secret!'}]}");

    assertThatThrownBy(() -> BootstrapData.init(Specs.input(spec, "v1.31.2")))
        .hasMessageStartingWith("files: the content of /a is not base64")
        .hasMessageNotContaining("secret");
  }

  /** Debian's validator knows versions 3.0 to 3.3. It also warns of every field that it ignores. */
  @ParameterizedTest
  @ValueSource(strings = {"3.0", "3.1", "3.2", "3.3"})
  void ignitionsOwnValidatorFindsNothing(String version, @TempDir Path folder)
      throws IOException, InterruptedException {
    Optional<Path> validator =
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .map(bin -> Path.of(bin, "ignition-validate"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(
        validator.isPresent(), "ignition-validate of Debian's package ignition is not on the PATH");
    Path config =
        Files.writeString(folder.resolve("config.ign"), BootstrapData.init(input(version)));

    Process process =
        new ProcessBuilder(validator.get().toString(), config.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isBlank();
    assertThat(process.waitFor()).isZero();
  }
}
