package io.clusterapi.clusterctl.tree;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.rollout.RolloutStates;
import io.clusterapi.rollout.Standing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A cluster's stage and the findings of its pre-flight, for {@link Safeguards}. */
final class RolloutNotes {
  private final Standing standing;

  private final List<UpgradeFinding> findings;

  /**
   * @param related its UpgradeChecks and its policy, among other objects
   */
  RolloutNotes(ObjectNode cluster, List<ObjectNode> related) {
    Standing own = Standing.of(cluster);
    Optional<ObjectNode> policy =
        ClusterObjects.ofKind(related, "RolloutPolicy").stream()
            .filter(one -> own.policy().endsWith("/" + Rows.name(one)))
            .findFirst();
    standing = RolloutStates.of(cluster, _ -> policy).clusters().get(own.cluster()).standing();
    findings =
        ClusterObjects.ofKind(related, "UpgradeCheck").stream()
            .filter(_ -> own.state() != Standing.State.UpToDate)
            .max(Comparator.comparing(check -> check.at("/status/checkedAt").asText()))
            .stream()
            .flatMap(check -> check.at("/status/findings").valueStream())
            .map(one -> Mapper.value(one, UpgradeFinding.class))
            .filter(one ->
                (one.blocks() || UpgradeFinding.WARNING.equals(one.result))
                    && !Boolean.TRUE.equals(one.waived))
            .toList();
  }

  /**
   * The policies in the namespace of the Cluster's policy. A Cluster without one costs no request.
   */
  static List<ObjectNode> fetchPolicies(ApiClient api, ObjectNode cluster) {
    String key = Standing.of(cluster).policy();
    return key.isEmpty()
        ? List.of()
        : ClusterObjects.listIfAllowed(
            api, api.type(OperationObjects.API_VERSION, "RolloutPolicy"), key.split("/", 2)[0], "");
  }

  void addTo(ObjectNode facts) {
    if (!standing.policy().isEmpty() || !standing.message().isEmpty()) {
      facts.set("rollout", Mapper.valueToTree(standing));
    }
    findings.forEach(finding -> facts.withArray("/findings").add(Mapper.valueToTree(finding)));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();

    if (!standing.policy().isEmpty()) {
      lines.add(
          "Stage:      %s of RolloutPolicy %s".formatted(standing.stage(), standing.policy()));
    }
    findings.forEach(finding -> lines.add("Pre-flight: " + finding.describe()));
    return lines;
  }
}
