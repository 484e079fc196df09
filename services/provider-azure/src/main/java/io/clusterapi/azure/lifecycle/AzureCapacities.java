package io.clusterapi.azure.lifecycle;

import io.clusterapi.azure.planning.Place;
import io.clusterapi.azure.planning.WindowsHosts;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplate;
import io.clusterapi.model.infrastructure.azure.AzureMachineTemplateStatus;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import java.util.Optional;

/** Fills the status of AzureMachineTemplates from their {@code vmSize}. */
final class AzureCapacities {
  private AzureCapacities() {}

  static TemplateCapacities<AzureMachineTemplate> of(AzureCluster cluster) {
    return new TemplateCapacities<>(
        AzureMachineTemplate.class,
        template ->
            unknownSize(template)
                .map(name -> new Capacity.Size(name, new Place(cluster).location())),
        AzureCapacities::fill);
  }

  private static Optional<String> unknownSize(AzureMachineTemplate template) {
    return Optional.of(template)
        .filter(_ -> template.getStatus() == null || template.getStatus().capacity == null)
        .map(AzureMachineTemplate::getSpec)
        .map(spec -> spec.template)
        .map(resource -> resource.spec)
        .map(spec -> spec.vmSize);
  }

  private static void fill(AzureMachineTemplate template, Capacity capacity) {
    if (template.getStatus() == null) {
      template.setStatus(new AzureMachineTemplateStatus());
    }
    AzureMachineTemplateStatus status = template.getStatus();
    status.capacity = capacity.resources();
    status.nodeInfo = new AzureMachineTemplateStatus.NodeInfo();
    status.nodeInfo.architecture = capacity.architecture();
    status.nodeInfo.operatingSystem =
        WindowsHosts.isWindows(template.getSpec().template.spec) ? "windows" : "linux";
  }
}
