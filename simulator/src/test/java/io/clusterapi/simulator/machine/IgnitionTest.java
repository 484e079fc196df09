package io.clusterapi.simulator.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.RecordingKubeadm;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IgnitionTest {
  private static final String JOIN = "kubeadm join --config /etc/kubeadm.yml\n";

  private final List<String> log = new ArrayList<>();
  private final RecordingKubeadm kubeadm = new RecordingKubeadm();
  private final Machine machine =
      new Machine(
          "i-1",
          "aws",
          "aws:///a/i-1",
          "host-1",
          "r",
          "a",
          "10.0.0.4",
          Optional.empty(),
          "v1.35.3",
          "m5.large",
          MachineFiles.inMemory());

  @SuppressWarnings("ArrayRecordComponent")
  private record Source(byte[] userData, String name) implements BootSource {
    @Override
    public Map<String, Object> metadata() {
      return Map.of("imds", Map.of("compute", Map.of("name", "7th-vm")));
    }

    @Override
    public Map<String, String> metadataVariables() {
      return Map.of("COREOS_EC2_HOSTNAME", "ip-10-0-0-4");
    }

    @Override
    public void runBootHook(Machine machine, String script) {
      throw new AssertionError("Ignition has no boot hooks");
    }
  }

  private static String dataUrl(String text) {
    return "data:;base64,"
        + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectNode empty(String version) {
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    config.putObject("ignition").put("version", version);
    return config;
  }

  private static ObjectNode config(String version, String nodeName, String script, String dropin) {
    ObjectNode config = empty(version);
    Map.of("/etc/kubeadm.yml", nodeName, "/etc/kubeadm.sh", "#!/bin/bash\nset -e\n" + script)
        .forEach((path, text) ->
            config
                .withArray("/storage/files")
                .addObject()
                .put("filesystem", "root")
                .put("path", path)
                .putObject("contents")
                .put("source", dataUrl(text)));
    config
        .withArray("/systemd/units")
        .addObject()
        .put("name", "kubeadm.service")
        .put("enabled", true)
        .put("contents", "[Service]\nExecStart=/bin/bash /etc/kubeadm.sh\n")
        .putArray("dropins")
        .addObject()
        .put("name", "10.conf")
        .put("contents", dropin);
    return config;
  }

  private void boot(ObjectNode config) {
    byte[] data = config.toString().getBytes(StandardCharsets.UTF_8);
    Shell shell = new Shell(machine, kubeadm, Runnable::run, log::add, () -> true);
    new Ignition(machine, new Source(data, "test"), shell, log::add, () -> true)
        .boot(data)
        .toCompletableFuture()
        .join();
  }

  @Test
  void envsubstFillsInTheVariablesOfTheMetadataAgent() {
    boot(
        config(
            "2.3.0",
            "${COREOS_EC2_HOSTNAME}",
            """
            envsubst < /etc/kubeadm.yml > /etc/kubeadm.yml.tmp
            mv /etc/kubeadm.yml.tmp /etc/kubeadm.yml
            for script in $(find /etc/pre -name '*.sh' | sort); do "$script"; done
            if test -f /none; then
              false
            fi
            """
                + JOIN
                + "mv /etc/kubeadm.yml /tmp/\n",
            "Requires=coreos-metadata.service\nEnvironmentFile=/run/metadata/*\n"));

    assertThat(kubeadm.events).hasSize(1);
    assertThat(machine.files().readText("/tmp/kubeadm.yml")).contains("ip-10-0-0-4");
    assertThat(machine.files().exists("/etc/kubeadm.yml")).isFalse();
  }

  @Test
  void sedFillsInTheNameFromAzuresMetadata() {
    boot(
        config(
            "3.3.0",
            "name: '@@NAME@@'",
            "sed -i \"s/@@NAME@@/$(curl -s -H Metadata:true 'http://imds.invalid/metadata/instance?v=1'"
                + " | jq -r .compute.name)/g\" /etc/kubeadm.yml\n",
            ""));

    assertThat(machine.files().readText("/etc/kubeadm.yml")).contains("name: '7th-vm'");
  }

  @Test
  void theScriptStopsAtItsFirstError() {
    boot(config("2.3.0", "a", "/opt/missing\n" + JOIN, ""));

    assertThat(kubeadm.events).isEmpty();
    assertThat(log).contains("[FAILED] Failed to start kubeadm.service.");
  }

  @Test
  void aConfigOfVersion2CannotAppendOneOfVersion3() {
    ObjectNode pointer = empty("2.3.0");
    pointer
        .withArray("/ignition/config/append")
        .addObject()
        .put("source", dataUrl(config("3.3.0", "a", JOIN, "").toString()));

    boot(pointer);

    assertThat(kubeadm.events).isEmpty();
    assertThat(log).anyMatch(line -> line.startsWith("Ignition failed"));
  }
}
