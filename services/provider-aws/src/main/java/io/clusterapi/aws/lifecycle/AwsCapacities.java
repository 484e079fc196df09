package io.clusterapi.aws.lifecycle;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplate;
import io.clusterapi.model.infrastructure.aws.AWSMachineTemplateStatus;
import io.clusterapi.provider.lifecycle.Capacity;
import io.clusterapi.provider.lifecycle.TemplateCapacities;
import java.util.Optional;

/** Fills the status of AWSMachineTemplates from their {@code instanceType}. */
final class AwsCapacities {
  private AwsCapacities() {}

  static TemplateCapacities<AWSMachineTemplate> of(AWSCluster cluster) {
    return new TemplateCapacities<>(
        AWSMachineTemplate.class,
        template ->
            unknownSize(template).map(name -> new Capacity.Size(name, cluster.getSpec().region)),
        AwsCapacities::fill);
  }

  private static Optional<String> unknownSize(AWSMachineTemplate template) {
    return Optional.of(template)
        .filter(_ -> template.getStatus() == null || template.getStatus().capacity == null)
        .map(AWSMachineTemplate::getSpec)
        .map(spec -> spec.template)
        .map(resource -> resource.spec)
        .map(spec -> spec.instanceType);
  }

  private static void fill(AWSMachineTemplate template, Capacity capacity) {
    if (template.getStatus() == null) {
      template.setStatus(new AWSMachineTemplateStatus());
    }
    AWSMachineTemplateStatus status = template.getStatus();
    status.capacity = capacity.resources();
    status.nodeInfo = new AWSMachineTemplateStatus.NodeInfo();
    status.nodeInfo.architecture = capacity.architecture();
    status.nodeInfo.operatingSystem = "linux";
  }
}
