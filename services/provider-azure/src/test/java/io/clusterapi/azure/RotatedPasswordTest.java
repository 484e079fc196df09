package io.clusterapi.azure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.ProviderRun;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class RotatedPasswordTest extends OnSimulator<AzureFixture> {
  RotatedPasswordTest() {
    super(new AzureFixture());
  }

  @Test
  void azureJsonGetsANewPasswordOnceAzureTakesIt() {
    ProviderRun run = run(fixture.declared().toArray(HasMetadata[]::new));
    run.create();

    edit(run, "mistyped");
    assertThat(azureJson()).contains("simulated-password");

    edit(run, "rotated-password");
    assertThat(azureJson()).contains("rotated-password");
    assertThat(run.complaints()).isEmpty();
  }

  private void edit(ProviderRun run, String password) {
    fixture.password(password);
    run.credentialsChanged("Secret default/password");
    run.during(Duration.ofSeconds(2));
  }

  private String azureJson() {
    String data = fixture.secrets().all.get("default/demo-azure-json").getData().get("azure.json");
    return new String(Base64.getDecoder().decode(data), UTF_8);
  }
}
