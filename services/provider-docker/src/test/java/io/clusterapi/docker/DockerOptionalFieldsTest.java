package io.clusterapi.docker;

import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.model.infrastructure.docker.DevClusterTemplate;
import io.clusterapi.model.infrastructure.docker.DevClusterTemplateSpec;
import io.clusterapi.model.infrastructure.docker.DevMachinePoolTemplate;
import io.clusterapi.model.infrastructure.docker.DevMachinePoolTemplateSpec;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import io.clusterapi.provider.part.PartRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Every optional field of the development kinds may be left out. */
class DockerOptionalFieldsTest extends OptionalFieldsContract {
  DockerOptionalFieldsTest() {
    super(
        new DockerService(Set.of(DockerFixture.ALLOWED_MOUNT)),
        List.of(
            DockerFixture.cluster(),
            DockerFixture.template(),
            clusterTemplate(),
            DockerFixture.pool("pool"),
            poolTemplate()));
  }

  private static DevMachinePoolTemplate poolTemplate() {
    DevMachinePoolTemplate template = new DevMachinePoolTemplate();
    template.setMetadata(DockerFixture.pool("pool").getMetadata());
    template.setSpec(new DevMachinePoolTemplateSpec());
    template.getSpec().template = new DevMachinePoolTemplateSpec.Template();
    template.getSpec().template.spec = DockerFixture.pool("pool").getSpec();
    return template;
  }

  private static DevClusterTemplate clusterTemplate() {
    DevClusterTemplate template = new DevClusterTemplate();
    template.setMetadata(DockerFixture.cluster().getMetadata());
    template.setSpec(new DevClusterTemplateSpec());
    template.getSpec().template = new DevClusterTemplateSpec.Template();
    template.getSpec().template.spec = DockerFixture.cluster().getSpec();
    return template;
  }

  @Override
  protected Map<String, String> attributes(PartRequest request) {
    return Map.of(PartKinds.ADDRESS, "10.213.0.2", PartKinds.SERVERS, "10.213.0.2");
  }

  @Override
  protected Map<String, String> values() {
    String mounts =
        "[{\"hostPath\":\"%s\",\"containerPath\":\"/mnt\",\"readOnly\":true}]"
            .formatted(DockerFixture.ALLOWED_MOUNT);
    return Map.of(
        "DevMachineTemplate spec.template.spec.backend.docker.extraMounts", mounts,
        "DevMachinePoolTemplate spec.template.spec.backend.docker.extraMounts", mounts);
  }

  /** A template has no container. */
  @Override
  protected Set<String> never() {
    return Set.of(
        "DevMachineTemplate spec.template.spec.providerID",
        "DevMachinePoolTemplate spec.template.spec.providerID",
        "DevMachinePoolTemplate spec.template.spec.providerIDList");
  }
}
