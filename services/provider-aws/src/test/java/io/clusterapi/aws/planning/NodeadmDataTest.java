package io.clusterapi.aws.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigSpec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeadmDataTest {
  @Test
  void filesAndUsersGetTheValuesOfTheirSecretsAndCloudInitsNames() throws Exception {
    NodeadmConfigSpec spec =
        new YAMLMapper()
            .readValue(
                """
                files: [{path: /a, defer: true, permissions: "0600", contentFrom: {secret: {name: s, key: file}}}]
                users: [{name: ops, sshAuthorizedKeys: [key], passwdFrom: {secret: {name: s, key: hash}}}]
                diskSetup: {partitions: [{device: /dev/b, layout: true, tableType: gpt}]}
                """,
                NodeadmConfigSpec.class);
    Map<JsonNode, byte[]> secrets =
        NodeadmData.findSecrets(spec).stream()
            .collect(
                Collectors.toMap(
                    reference -> reference,
                    reference -> reference.path("key").asText().getBytes(StandardCharsets.UTF_8)));

    String data =
        NodeadmData.render(
            new EksParams.Nodeadm(
                "s", "demo", "https://eks.example", "Y2E=", "172.20.0.0/16", spec, null),
            secrets);

    assertThat(
            new YAMLMapper()
                .readTree(data.substring(data.indexOf("#cloud-config"), data.lastIndexOf("\n--"))))
        .isEqualTo(
            new YAMLMapper()
                .readTree(
                    """
                    write_files: [{path: /a, defer: true, permissions: "0600", content: ZmlsZQ==, encoding: base64}]
                    users: [{name: ops, ssh_authorized_keys: [key], passwd: hash}]
                    disk_setup: {/dev/b: {layout: true, table_type: gpt}}
                    """));
  }
}
