package io.clusterapi.maas.cloud;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOwner;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartRequest.Input;
import io.clusterapi.provider.part.PartRequest.Verb;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The names under which the provider looks for a machine's Node. */
class NodeDriverTest {
  private final List<String> looked = new ArrayList<>();
  private final NodeDriver driver =
      new NodeDriver((_, _, names, providerId) -> {
        looked.addAll(names);
        looked.add(providerId);
        return Uni.createFrom().voidItem();
      });

  @Test
  void aNodeIsFoundInLowerCaseWithAndWithoutTheDomain() {
    Map<String, String> machine =
        Map.of("zone", "az1", "hostname", "Rack-7", "fqdn", "Rack-7.maas.example.org");
    PartRequest request =
        new PartRequest(
            Verb.ENSURE,
            new PartOwner("uid", "MaasMachine", "default", "cp-0", "demo"),
            new Account("maas", "default"),
            PartKinds.KEY_NODE,
            PartKinds.NODE,
            null,
            "{\"cluster\":\"demo\"}",
            Map.of(PartKinds.KEY_MACHINE, new Input("abc123", machine)),
            false,
            1,
            false);

    driver
        .configure(new PartTry(new ClusterKey("default", "demo"), request, "token", 1), "Rack-7")
        .await()
        .atMost(PATIENCE);

    assertThat(looked).containsExactly("rack-7", "rack-7.maas.example.org", "maas:///az1/abc123");
  }
}
