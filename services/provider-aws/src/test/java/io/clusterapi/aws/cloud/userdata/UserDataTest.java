package io.clusterapi.aws.cloud.userdata;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.aws.planning.SecretBackend;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserDataTest {

  @Property
  void theJoinedChunksAreTheData(
      @ForAll @Size(max = 30_000) byte[] data, @ForAll SecretBackend backend) throws Exception {
    List<byte[]> chunks = UserData.chunks(UserData.gzip(data), backend.chunkSize());
    assertThat(chunks).isNotEmpty().allMatch(chunk -> chunk.length <= backend.chunkSize());
    ByteArrayOutputStream together = new ByteArrayOutputStream();
    for (byte[] chunk : chunks) {
      together.write(chunk);
    }
    var unzipped = new GZIPInputStream(new ByteArrayInputStream(together.toByteArray()));
    assertThat(unzipped.readAllBytes()).isEqualTo(data);
  }

  @Test
  void equalDataIsCompressedToEqualBytes() {
    byte[] data = "#cloud-config\n".getBytes(StandardCharsets.UTF_8);
    assertThat(UserData.gzip(data)).isEqualTo(UserData.gzip(data));
  }

  @Test
  void theFetchingScriptFitsTheLimitAndNamesItsSecrets() {
    byte[] script = UserData.fetching("aws.cluster.x-k8s.io/u", 2, "eu-central-1", "");
    assertThat(script.length).isLessThan(UserData.LIMIT);
    assertThat(new String(script, StandardCharsets.US_ASCII))
        .contains("SECRET_PREFIX=aws.cluster.x-k8s.io/u\n", "CHUNKS=2\n", "REGION=eu-central-1\n")
        .contains("text/cloud-boothook", "text/x-include-url")
        .contains("file:///etc/secret-userdata.txt");
  }

  /** Upstream's newer images insert a # before the first occurrence of this command. */
  @Test
  void theScriptEndsByRestartingCloudInit() {
    String text =
        new String(UserData.fetching("p/u", 1, "eu-central-1", ""), StandardCharsets.US_ASCII);
    assertThat(text)
        .containsOnlyOnce("systemctl restart cloud-init")
        .contains("\nsystemctl restart cloud-init\n\n--==");
  }

  @Test
  void theScriptReadsAndDeletesParametersByTheirPaths() {
    byte[] script = UserData.fetching("/cluster.x-k8s.io/u", 2, "eu-central-1", "");
    assertThat(new String(script, StandardCharsets.US_ASCII))
        .contains(
            "ssm get-parameter --with-decryption",
            "fetch \"${SECRET_PREFIX}/${i}\"",
            "ssm delete-parameter --name \"${SECRET_PREFIX}/${i}\"")
        .doesNotContain("secretsmanager");
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws.cluster.x-k8s.io/u", "/cluster.x-k8s.io/u"})
  void theFetchingScriptIsValidShell(String prefix, @TempDir Path folder) throws Exception {
    Assumptions.assumeTrue(Files.isExecutable(Path.of("/bin/bash")));
    String text =
        new String(
            UserData.fetching(prefix, 3, "eu-central-1", "http://127.0.0.1:1"),
            StandardCharsets.US_ASCII);
    String script = text.substring(text.indexOf("#cloud-boothook"), text.indexOf("\n--==", 200));
    Path file = Files.writeString(folder.resolve("script"), script);
    Process check =
        new ProcessBuilder("/bin/bash", "-n", file.toString()).redirectErrorStream(true).start();
    String said = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(check.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(check.exitValue()).as(said).isZero();
  }
}
