package io.clusterapi.clusterctl.qualify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.validate.Verdict;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckReport;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import java.util.ArrayList;
import java.util.List;

/**
 * What the cloud has of a cluster, according to a search by its provider.
 *
 * @param searched the types of resources
 * @param gaps why the search is incomplete
 */
record CloudInventory(List<String> searched, List<String> resources, List<String> gaps) {

  static CloudInventory fetch(ApiClient api, TrialManifest manifest) {
    ObjectNode request = Mapper.json().createObjectNode().put("search", true);
    request.putArray("objects").addAll(manifest.objects());
    JsonNode answer =
        api.post(
            "/apis/%s/namespaces/%s/checks"
                .formatted(CheckRequest.API_VERSION, manifest.namespace()),
            request,
            "search the cloud");
    return of(Mapper.value(answer, CheckReport.class).findings());
  }

  static CloudInventory of(List<Finding> findings) {
    List<String> searched = passed(findings, Subjects.SEARCH);
    List<String> gaps =
        findings.stream()
            .filter(finding -> finding.result() != Finding.Result.PASSED)
            .map(Finding::found)
            .toList();
    return new CloudInventory(
        searched,
        passed(findings, Subjects.RESOURCE),
        searched.isEmpty() && gaps.isEmpty()
            ? List.of("The management plane did not search for leftover cloud resources")
            : gaps);
  }

  private static List<String> passed(List<Finding> findings, String subject) {
    return findings.stream()
        .filter(finding ->
            finding.result() == Finding.Result.PASSED && finding.subject().equals(subject))
        .map(Finding::found)
        .toList();
  }

  /** The result for a deleted cluster. */
  Verdict judgeLeftovers() {
    return !resources.isEmpty()
        ? Verdict.FAILED
        : gaps.isEmpty() ? Verdict.PASSED : Verdict.NOT_TESTED;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(gaps);
    if (!searched.isEmpty()) {
      lines.add("Searched the cloud for " + String.join(", ", searched));
      lines.add("Resources of the cluster: " + resources.size());
    }
    return lines;
  }
}
