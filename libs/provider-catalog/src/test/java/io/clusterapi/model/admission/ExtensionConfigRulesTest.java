package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtensionConfigRulesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "spec.clientConfig | {url: 'http://ext.example'} | must begin with https://",
        "spec.clientConfig | {url: 'https://a:b@ext.example'} | must have no user",
        "spec.clientConfig | {url: 'https://ext.example/a b'} | must be a URL",
        "spec.clientConfig.url | https://ext.example | exactly one of url and service",
        "spec.clientConfig.service.name | a.example/ | lower-case letters",
        "spec.clientConfig.service.path | other | must begin with /",
        "spec.clientConfig.service.port | 70000 | from 1 to 65535",
        "spec.namespaceSelector | {matchExpressions: [{key: a, operator: Near}]} | operator",
        "metadata.name | a.b | becomes the suffix of the extension's handler names",
        "metadata.annotations | {runtime.cluster.x-k8s.io/inject-ca-from-secret: ca} | NAMESPACE/NAME",
      })
  void aMistakeIsRefusedWithItsField(String field, String value, String refusal) {
    assertThat(refusals(with("ExtensionConfig", field, value)))
        .singleElement()
        .asString()
        .contains(refusal);
  }
}
