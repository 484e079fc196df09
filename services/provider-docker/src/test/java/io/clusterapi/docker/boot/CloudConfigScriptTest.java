package io.clusterapi.docker.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts in a real shell, in a folder of their own. */
class CloudConfigScriptTest {
  private static final String HEADER = "## template: jinja\n#cloud-config\n";

  @TempDir Path folder;

  private static String script(String modules) {
    return CloudConfigScript.of(new InstanceData("node-1", "uid-1").render(HEADER + modules));
  }

  private String run(String modules) throws Exception {
    Path script = Files.writeString(folder.resolve("steps"), script(modules));
    Process shell =
        new ProcessBuilder("sh", script.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void filesGetTheirContentAndPermissions() throws Exception {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write("unpacked".getBytes(StandardCharsets.UTF_8));
    }
    String modules =
        """
        write_files:
        - {path: "a b/it's $HOME", permissions: "0640", content: "_END_\\n`id` é\\n"}
        - {path: "a b/it's $HOME", permissions: "0640", append: true, content: more}
        - {path: packed, encoding: gzip+base64, content: PACKED}
        - {path: empty}
        """;
    assertThat(
            run(
                modules.replace(
                    "PACKED", Base64.getEncoder().encodeToString(packed.toByteArray()))))
        .isEmpty();
    Path odd = folder.resolve("a b/it's $HOME");
    assertThat(Files.readString(odd)).isEqualTo("_END_\n`id` é\nmore");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(odd)))
        .isEqualTo("rw-r-----");
    assertThat(folder.resolve("packed")).hasContent("unpacked");
    assertThat(folder.resolve("empty")).isEmptyFile();
  }

  @Test
  void deferredFilesAreWrittenAfterTheOthersAndBeforeTheCommands() throws Exception {
    String modules =
        """
        write_files:
        - {path: file, append: true, defer: true, content: " late"}
        - {path: file, content: early}
        runcmd: [cat file]
        """;
    assertThat(run(modules)).isEqualTo("early late");
  }

  @Test
  void modulesRunInTheOrderOfCloudInitAndGoOnAfterAFailure() throws Exception {
    String modules =
        """
        runcmd: ["kept=yes", "false", "cat file", "echo $kept", [echo, "a  b"], "exit 3"]
        write_files: [{path: file, append: true, content: "second\\n"}]
        bootcmd: ["echo first >file"]
        """;
    assertThat(run(modules)).isEqualTo("first\nsecond\nyes\na  b\nruncmd ended with code 3\n");
  }

  @Test
  void theHostNameIsFilledInAndProtectedBracesStay() throws Exception {
    String modules =
        """
        runcmd:
        - "echo {{ ds.meta_data.hostname }} {{v1.local_hostname}} {{ local_hostname }}"
        - "echo {{ ds.meta_data['instance-id'] }} {{ '{{' }} .Values }}"
        """;
    assertThat(run(modules)).isEqualTo("node-1 node-1 node-1\nuid-1 {{ .Values }}\n");
  }

  @Test
  void otherJinjaIsRefusedWithoutQuotingTheData() {
    assertThatThrownBy(() -> script("runcmd:\n- \"secret {{ v1.local_hostname | upper }}\"\n"))
        .isInstanceOf(UnusableBootstrapData.class)
        .hasMessageContaining("line 4")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> script("runcmd: [\"{{ v1.region }}\"]\n"))
        .hasMessageContaining("variable region");
  }

  @Test
  void ignitionIsRefused() {
    assertThatThrownBy(() -> CloudConfigScript.of("{\"ignition\":{}}"))
        .hasMessageContaining("not in cloud-config format");
  }
}
