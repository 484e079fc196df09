package io.clusterapi.azure.lifecycle;

import io.clusterapi.azure.planning.WindowsHosts;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureMachine;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec;
import io.clusterapi.model.infrastructure.azure.descriptor.AzureRefusals;
import io.clusterapi.model.infrastructure.azure.descriptor.WindowsRules;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.provider.lifecycle.InfraClusterController.Refusal;
import java.util.List;
import java.util.Optional;

/** Refuses a stored object that the API would refuse, before anything is made. */
final class Unsupported {
  static final String REASON = "NotSupported";

  private Unsupported() {}

  static Optional<Refusal> in(AzureClusterSpec spec) {
    return missing(spec)
        .or(() -> first(AzureRefusals.ofCluster(Mapper.valueToTree(spec), "spec")))
        .map(found -> new Refusal(AzureConditions.NETWORK, REASON, found));
  }

  static Optional<Diagnosis> in(AzureMachineSpec spec) {
    return first(AzureRefusals.ofMachine(Mapper.valueToTree(spec), "spec"));
  }

  /** An AzureMachine also gets annotations from its Machine, which the API has not checked. */
  static Optional<Diagnosis> onWindows(AzureMachine machine, boolean controlPlane) {
    if (!WindowsHosts.isWindows(machine.getSpec())) {
      return Optional.empty();
    }
    return controlPlane
        ? Optional.of(
            Diagnosis.at("spec.osDisk.osType", "Windows is not supported for a control plane")
                .fixInTemplate("use Linux"))
        : first(WindowsRules.refusals(Mapper.toTree(machine), "", "spec"));
  }

  private static Optional<Diagnosis> missing(AzureClusterSpec spec) {
    if (spec == null || empty(spec.subscriptionID)) {
      return Optional.of(
          Diagnosis.at(
              "spec.subscriptionID", "expected the ID of an Azure subscription, found none"));
    }
    if (empty(spec.location)) {
      return Optional.of(
          Diagnosis.at(
              "spec.location", "expected an Azure region, for example westeurope, found none"));
    }
    NetworkSpec network = spec.networkSpec;
    if (network == null || network.apiServerLB == null || network.subnets == null) {
      return Optional.of(
          Diagnosis.at(
                  "spec.networkSpec",
                  "must contain subnets and an API server load balancer, but at least one of the two is missing")
              .fix(
                  "apply the AzureCluster again, so that the missing fields get their default values"));
    }
    return network.subnets.stream()
        .filter(subnet ->
            subnet.cidrBlocks == null ? "bastion".equals(subnet.role) : subnet.cidrBlocks.isEmpty())
        .findFirst()
        .map(subnet ->
            Diagnosis.at(
                "spec.networkSpec.subnets",
                "expected an IPv4 range in cidrBlocks of %s, found none".formatted(subnet.name)));
  }

  private static Optional<Diagnosis> first(List<FieldError> refusals) {
    return refusals.stream().findFirst().map(Diagnosis::of);
  }

  private static boolean empty(String value) {
    return value == null || value.isEmpty();
  }
}
