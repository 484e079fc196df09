package io.clusterapi.clusterctl.qualify;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.validate.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QualificationReportTest {
  private String saved;

  @Test
  void aMessageThatQuotesSecretsIsRedacted() {
    ObjectNode secret =
        (ObjectNode)
            Manifests.value(
                "{kind: Secret, data: {a: aHVudGVyMg==}, stringData: {b: swordfish}}",
                Limits.DEFAULT);
    QualificationReport report =
        start(new TrialManifest("team", "demo", List.of(secret)).secrets());

    report.log("hunter2 (aHVudGVyMg==) and swordfish fail for arn:aws:iam::123456789012:role/capi");
    report.end("check", Verdict.FAILED, Duration.ZERO);

    assertThat(saved)
        .contains("role/capi", "unfinished")
        .doesNotContain("hunter2", "aHVudGVy", "swordfish", "123456789012");
  }

  @Test
  void realNodesThatWereNotValidatedDoNotPass() {
    QualificationReport report = start(Set.of());
    report.end("create", Verdict.PASSED, Duration.ZERO);
    report.log("The API server cannot be reached");
    report.end("validate", Verdict.NOT_TESTED, Duration.ZERO);

    assertThat(report.finish()).isEqualTo(Verdict.NOT_TESTED);
  }

  @Test
  void aSearchThatWasIgnoredOrDeniedDoesNotPass() {
    FieldRef field = new FieldRef("Cluster", "demo", "");

    assertThat(
            CloudInventory.of(List.of(field.passed(Subjects.MANIFEST, "accepted")))
                .judgeLeftovers())
        .isEqualTo(Verdict.NOT_TESTED);
    assertThat(
            CloudInventory.of(
                    List.of(
                        field.passed(Subjects.SEARCH, "VPCs"),
                        field.unknown(Subjects.SEARCH, "denied", "")))
                .judgeLeftovers())
        .isEqualTo(Verdict.NOT_TESTED);
  }

  private QualificationReport start(Set<String> secrets) {
    return new QualificationReport(
        Mapper.json().createObjectNode(), secrets, _ -> {}, text -> saved = text);
  }
}
