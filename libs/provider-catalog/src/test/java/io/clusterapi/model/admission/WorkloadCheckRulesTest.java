package io.clusterapi.model.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadCheckRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apiVersion: v1, kind: Secret                              | kind       | does not read Secrets
          apiVersion: oauth.openshift.io/v1, kind: OAuthAccessToken | kind       | does not read Secrets
          apiVersion: v1, kind: pods                                | kind       | such as Deployment
          apiVersion: v1/secrets, kind: Pod                         | apiVersion | such as v1 or apps/v1
          apiVersion: v1, kind: Pod, namespace: a/secrets           | namespace  | a/secrets
          apiVersion: v1, kind: Pod, name: web-*                    | name       | name of one object
          apiVersion: v1, kind: Pod, minObjects: 3001               | minObjects | 3000
          """)
  void aWrongRuleIsRejected(String fields, String field, String message) {
    String rules = "[{%s, expression: 'true'}]".formatted(fields);
    assertThat(Objects.refusals(Objects.with("WorkloadCheck", "spec.rules", rules)))
        .singleElement()
        .asString()
        .contains("spec.rules[0]." + field, message);
  }

  @ParameterizedTest
  @CsvSource({"spec.rules, []", "spec.stableFor, 31m", "spec.correctionsAfter, 10s"})
  void aValueOutsideItsRangeIsRejected(String path, String value) {
    assertThat(Objects.refusals(Objects.with("WorkloadCheck", path, value)))
        .singleElement()
        .asString()
        .contains(path);
  }
}
