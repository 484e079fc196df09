package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.valid;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** ClusterResourceSet and its binding, Secret and ConfigMap, and generations. */
class AddonAndCoreRulesTest {

  @Test
  void aResourceSetAppliesOnceByDefaultAndKeepsItsStrategy() {
    String kind = "ClusterResourceSet";

    assertThat(create(valid(kind)).object().at("/spec/strategy").asText()).isEqualTo("ApplyOnce");
    assertThat(refusals(valid(kind), with(kind, "spec.strategy", "Reconcile")))
        .containsExactly(
            "spec.strategy: Invalid value: \"Reconcile\": field is immutable, stored is"
                + " \"ApplyOnce\"");
    assertThat(refusals(valid(kind), with(kind, "spec.clusterSelector", "{matchLabels: {a: b}}")))
        .singleElement()
        .asString()
        .contains("field is immutable, stored is {\"matchLabels\":{\"cni\":\"calico\"}}");
    assertThat(refusals(with(kind, "spec.clusterSelector", "{}")))
        .containsExactly(
            "spec.clusterSelector: Invalid value: {}: must not be empty: it would select no cluster");
    assertThat(refusals(with(kind, "spec.resources", "[{kind: Pod, name: p}]")))
        .containsExactly(
            "spec.resources[0].kind: Unsupported value: \"Pod\": supported values: \"ConfigMap\","
                + " \"Secret\"");
  }

  @Test
  void aChartNamesEachFieldThatThePlaneCannotHonour() {
    Map.of(
            "spec.options.takeOwnership",
            "true",
            "spec.options.timeout",
            "2h",
            "spec.repoURL",
            "'https://a.example/allowed/../other'",
            "spec.chartName",
            "../other",
            "spec.credentials",
            "{secret: {name: login, namespace: other}}")
        .forEach((field, value) ->
            assertThat(refusals(with("HelmChartProxy", field, value)))
                .singleElement()
                .asString()
                .startsWith(field));
    assertThat(
            refusals(
                valid("HelmReleaseProxy"), with("HelmReleaseProxy", "spec.chartName", "other")))
        .singleElement()
        .asString()
        .contains("is managed by the HelmChartProxy");
  }

  @Test
  void aChartRejectsAnAdoptionAnnotationThatCannotTakeEffect() {
    String own = valid("HelmChartProxy").at("/metadata/name").asText();
    for (String annotation :
        new String[] {
          "replaces: ''", "replaces: 'a, b'", "replaces: " + own, "adopt-generated-releases: 'yes'"
        }) {
      assertThat(
              refusals(
                  with(
                      "HelmChartProxy",
                      "metadata.annotations",
                      "{addons.clusterapi.io/" + annotation + "}")))
          .singleElement()
          .asString()
          .startsWith("metadata.annotations[addons.clusterapi.io/");
    }
    String request = "{addons.clusterapi.io/adopt-generated-releases: ''}";
    assertThat(refusals(with("Cluster", "metadata.annotations", request)))
        .singleElement()
        .asString()
        .endsWith("must be true or false");
  }

  @Test
  void aBindingKeepsItsCluster() {
    String kind = "ClusterResourceSetBinding";

    assertThat(refusals(valid(kind), with(kind, "spec.clusterName", "c2")))
        .containsExactly("spec.clusterName: Forbidden: field is immutable, stored is c1");
  }

  @Test
  void aSecretsTextBecomesDataAndWins() {
    ObjectNode admitted = create(with("Secret", "data", "{password: b2xk, other: b2s=}")).object();

    assertThat(admitted.has("stringData")).isFalse();
    assertThat(admitted.path("data").toString())
        .isEqualTo("{\"password\":\"aHVudGVyMg==\",\"other\":\"b2s=\"}");
    assertThat(admitted.path("type").asText()).isEqualTo("Opaque");
  }

  @Test
  void aSecretKeepsItsTypeAndAnImmutableOneItsData() {
    ObjectNode stored = with("Secret", "immutable", "true");

    assertThat(refusals(valid("Secret"), with("Secret", "type", "other")))
        .containsExactly("type: Forbidden: field is immutable, stored is Opaque");
    assertThat(refusals(stored, with(stored, "stringData", "{password: new}")))
        .containsExactly("data: Forbidden: the object is immutable; delete it and create another");
    assertThat(refusals(stored, with(stored, "metadata.labels", "{a: b}"))).isEmpty();
  }

  @Test
  void aSecretsDataMustBeBase64OfBoundedSizeUnderValidKeys() {
    assertThat(refusals(with("Secret", "data", "{k: '%%%'}")))
        .containsExactly("data[k]: Invalid value: must be base64");
    assertThat(refusals(with("Secret", "data", "{'a b': b2s=}")))
        .singleElement()
        .asString()
        .startsWith("data[a b]: Invalid value: a key must be");
    ObjectNode large = valid("Secret");
    large.with("stringData").put("password", "x".repeat(1024 * 1024 + 10));
    assertThat(refusals(large)).singleElement().asString().startsWith("data: Too long");
    assertThat(refusals(with("Secret", "type", "kubernetes.io/tls"))).hasSize(2);
  }

  @Test
  void aConfigMapsKeysAreNotInBothParts() {
    assertThat(refusals(with("ConfigMap", "binaryData", "{key: b2s=}")))
        .containsExactly(
            "binaryData[key]: Invalid value: the same key also exists in the ConfigMap's data field");
    assertThat(refusals(with("ConfigMap", "data", "{key: 5}")))
        .containsExactly("data[key]: Invalid value: must be a string, found an integer");
  }

  @Test
  void aTokenSecretWarnsThatItStaysEmpty() throws IOException {
    Path file = Path.of("../../e2e/src/test/resources/reported/managed/account-token-secret.yaml");
    ObjectNode secret = Manifests.read(Files.readString(file), Limits.DEFAULT).get(1).tree();
    secret.withObject("/metadata").put("namespace", "default");

    assertThat(create(secret).warnings())
        .singleElement()
        .asString()
        .contains("kubectl create token");
    assertThat(create(with(secret, "data", "{token: YQ==}")).warnings()).isEmpty();
  }
}
