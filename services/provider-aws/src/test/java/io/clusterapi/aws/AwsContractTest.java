package io.clusterapi.aws;

import io.clusterapi.provider.contract.ProviderContract;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class AwsContractTest extends ProviderContract {
  AwsContractTest() {
    super(
        new AwsFixture() {
          @Override
          public Optional<Zones> zones() {
            return Optional.of(
                new Zones(
                    (run, machine) -> instance(run, machine).placement().availabilityZone(),
                    AwsFiles.pinned()));
          }

          @Override
          public Map<String, List<HasMetadata>> furtherFiles() {
            return AwsFiles.withOwnSubnets();
          }
        });
  }
}
