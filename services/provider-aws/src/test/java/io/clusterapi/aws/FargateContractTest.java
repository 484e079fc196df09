package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The contract for an EKS cluster with a Fargate profile. */
@Tag("ci")
class FargateContractTest extends ProviderContract {
  FargateContractTest() {
    super(
        new EksFixture() {
          @Override
          public List<HasMetadata> declared() {
            return List.of(controlPlane(NAME, ""), template(), NodeGroupFixture.profile("pods"));
          }
        },
        FURTHER_FIXTURE);
  }
}
