package io.clusterapi.local.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterapi.local.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicsCommandTest {
  @TempDir Path project;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final StringWriter err = new StringWriter();

  @Test
  void onlyTheInstalledProvidersAreListedAndEveryNameHasThePrefix() throws IOException {
    Files.writeString(
        project.resolve("capi.properties"),
        "capi.kafka.prefix=staging.\ncapi.kafka.username=me\ncapi.local.providers=azure\n");

    JsonNode printed = new ObjectMapper().readTree(run(0, "topics -o json"));

    assertThat(printed.path("principal").asText()).isEqualTo("User:me");
    assertThat(printed.findValuesAsText("name"))
        .allMatch(name -> name.startsWith("staging."))
        .contains(
            "staging.capi.provisioning.azure.commands.v1.dlq",
            "staging.capi.schemas.v1",
            "staging.provider-azure-commands")
        .noneMatch(name -> name.matches(".*(aws|docker|bridge|mirror).*"));
    assertThat(printed.path("acls").toString()).doesNotContain("Create", "Alter");
  }

  @Test
  void theTableFollowsTheSettings() {
    assertThat(
            run(
                0,
                "topics --bridge --set capi.kafka.replication=3 --set capi.http.max-body=8388608"
                    + " --set capi.mirror.registry.url=http://registry.example.com"))
        .containsPattern("capi.manifests.v1 +6 +3 +\\S*max.message.bytes=9437184")
        .containsPattern("capi.schemas.v1 +1 +3 +cleanup.policy=compact")
        .containsPattern("transactional-id +prefixed +gateway-mirror- ")
        .contains("capi.mirror.audit.v1", "provider-aws", "bridge-svc");
  }

  @Test
  void anInvalidSettingPrintsNoList() {
    assertThat(run(1, "topics --set capi.kafka.prefix=a/b")).isEmpty();
    assertThat(run(1, "topics --set capi.kafka.prefx=a")).isEmpty();
    assertThat(run(1, "topics --set capi.kafka.replication=0")).isEmpty();
    assertThat(err.toString())
        .contains("is \"a/b\"", "Did you mean capi.kafka.prefix?", "capi.kafka.replication is '0'");
  }

  private String run(int exitCode, String line) {
    Terminal terminal =
        new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, false, 80, 24);
    int code =
        Capi.commandLine(new Capi(project, terminal))
            .setErr(new PrintWriter(err, true))
            .execute(line.split(" "));
    assertThat(code).as(err.toString()).isEqualTo(exitCode);
    return out.toString(StandardCharsets.UTF_8);
  }
}
