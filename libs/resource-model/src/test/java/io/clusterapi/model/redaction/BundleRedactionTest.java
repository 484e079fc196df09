package io.clusterapi.model.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rules that only support bundles need: for settings, and for classes. */
class BundleRedactionTest {
  @Test
  void aSettingIsHiddenUnlessItsKeyIsKnownToBePlain() {
    for (String key :
        List.of(
            "capi.postgres.password",
            "capi.postgres.pasword",
            "capi.maas.api-key",
            "CAPI_MAAS_API_KEY",
            "capi.kafka.password-file",
            "capi.new.setting")) {
      assertThat(SettingRedaction.redact(key, "12345678")).as(key).isEqualTo("[hidden]");
    }
    Map.of(
            "capi.kafka.password-file", "/run/secrets/kafka",
            "capi.kafka.bootstrap-servers", "a:9092,b:9092",
            "capi.operations.at-once", "64",
            "capi.replicas.active", "true",
            "capi.manifests.retry-for", "2M",
            "capi.aws.endpoint", "https://ec2.example.org:443/")
        .forEach((key, value) -> assertThat(SettingRedaction.redact(key, value)).isEqualTo(value));
  }

  @Test
  void anAddressLosesItsLoginAndItsParameters() {
    Map.of(
            "postgresql://capi:hun/ter@2@db:5432/capi", "postgresql://[hidden]@db:5432/capi",
            "postgresql://db/capi?sslpassword=hunter2", "postgresql://db/capi?[hidden]",
            "https://hunter2@registry", "https://[hidden]@registry",
            "capi:hunter2@db", "[hidden]@db",
            "https://capi:hun?ter2@db", "[hidden]",
            "https://db?pw=hun@ter2", "[hidden]")
        .forEach((url, shown) ->
            assertThat(SettingRedaction.redact("capi.postgres.url", url)).isEqualTo(shown));
  }

  @Test
  void aClassShowsNeitherDefaultsNorTheTemplatesOfItsPatches() throws IOException {
    String schema = "{'schema': {'openAPIV3Schema': {'default': {'name': 'hunter2'}}}}";
    String clusterClass =
        """
        {'kind': 'ClusterClass', 'status': {'variables': [{'definitions': [%s]}]},
         'spec': {'variables': [%s], 'patches': [{'definitions': [{'jsonPatches': [
           {'path': '/spec/files', 'valueFrom': {'template': 'content: hunter2'}}]}]}]}}
        """
            .formatted(schema, schema);
    ObjectNode object = (ObjectNode) Mapper.json().readTree(clusterClass.replace('\'', '"'));
    assertThat(FieldRedaction.redact(object).toString())
        .contains("/spec/files")
        .doesNotContain("hunter2");
  }
}
