package io.clusterapi.cluster.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.preflight.PreflightOutcome;
import io.clusterapi.cluster.planning.preflight.PreflightRequest;
import io.clusterapi.cluster.planning.preflight.UpgradeStep;
import io.clusterapi.http.InternalCall;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.MachineCheck;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.UpgradeCheckSpec;
import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the pre-flight's check {@code image} for a restore, or a rollout without surge. Quotas do
 * not count, since the old hosts end before the new one starts.
 */
@ApplicationScoped
class MachineCheckCall implements InternalCall {
  private final ApplyTopology topology;
  private final ServiceClient services;

  MachineCheckCall(ApplyTopology topology, ServiceClient services) {
    this.topology = topology;
    this.services = services;
  }

  @Override
  public String name() {
    return MachineCheck.CALL;
  }

  @Override
  public Uni<ObjectNode> answer(JsonNode call) {
    MachineCheck check = Mapper.value(call, MachineCheck.class);
    String version =
        MachineGroup.of(check.group())
            .orElseThrow(() ->
                ApiFailure.badRequest(
                    "group: expected an object that manages Machines, such as a MachineDeployment"))
            .version();
    PreflightRequest request =
        new PreflightRequest(new UpgradeCheckSpec(), version, version, true, 0, Map.of());
    UpgradeStep step = UpgradeStep.of(version, false, List.of(check.group()), Optional.empty());
    return topology
        .findOwn(Cluster.class, check.namespace(), check.cluster())
        .map(found -> found.orElseThrow(ApiFailure::noSuchResource))
        .chain(cluster -> new CloudPreflight(services, cluster, request).check(List.of(step)))
        .map(findings -> Mapper.valueToTree(new MachineCheck.Answer(obstaclesAmong(findings))));
  }

  private static List<UpgradeFinding> obstaclesAmong(List<UpgradeFinding> findings) {
    return PreflightOutcome.of(findings, Map.of()).findings().stream()
        .filter(finding -> finding.blocks() && finding.check.equals(UpgradeRisk.IMAGE.word()))
        .toList();
  }
}
