package io.clusterapi.maas;

import io.clusterapi.model.infrastructure.maas.MaasClusterTemplate;
import io.clusterapi.model.infrastructure.maas.MaasClusterTemplateSpec;
import io.clusterapi.provider.contract.OptionalFieldsContract;
import java.util.List;
import java.util.Set;

/** Every optional field of the MAAS kinds may be left out. */
class MaasOptionalFieldsTest extends OptionalFieldsContract {
  MaasOptionalFieldsTest() {
    super(
        new MaasService(),
        List.of(MaasFixture.cluster(), MaasFixture.template(), clusterTemplate()));
  }

  private static MaasClusterTemplate clusterTemplate() {
    MaasClusterTemplate template = new MaasClusterTemplate();
    template.setMetadata(MaasFixture.cluster().getMetadata());
    template.setSpec(new MaasClusterTemplateSpec());
    template.getSpec().template = new MaasClusterTemplateSpec.Template();
    template.getSpec().template.spec = MaasFixture.cluster().getSpec();
    return template;
  }

  /** A template has no host. */
  @Override
  protected Set<String> never() {
    return Set.of(
        "MaasMachineTemplate spec.template.spec.providerID",
        "MaasMachineTemplate spec.template.spec.systemID");
  }
}
