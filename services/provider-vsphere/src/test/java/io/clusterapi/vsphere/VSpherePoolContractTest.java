package io.clusterapi.vsphere;

import io.clusterapi.model.infrastructure.vsphere.VSphereMachineTemplate;
import io.clusterapi.model.ipam.InClusterIPPool;
import io.clusterapi.provider.contract.ProviderContract;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The contract for machines that take their addresses from a pool. */
@Tag("ci")
class VSpherePoolContractTest extends ProviderContract {
  VSpherePoolContractTest() {
    super(new WithPool(), FURTHER_FIXTURE);
  }

  private static final class WithPool extends VSphereFixture {
    @Override
    public List<HasMetadata> declared() {
      List<HasMetadata> objects = new ArrayList<>(super.declared());
      for (HasMetadata object : objects) {
        if (object instanceof VSphereMachineTemplate template) {
          IpamObjects.usingPool(template);
        }
      }
      objects.add(IpamObjects.pool(new InClusterIPPool(), "10.9.0.0/24"));
      return objects;
    }
  }
}
