package io.clusterapi.azure;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.provider.contract.OnSimulator;
import io.clusterapi.provider.contract.PoolRun;
import io.clusterapi.provider.contract.ProviderRun;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A value that leaves the declaration leaves Azure. The values of other people stay. */
@Tag("ci")
class RemovedValuesTest extends OnSimulator<AzureFixture> {
  private static final String NETWORK =
      """
      "additionalTags":{"team":"1"},
      "networkSpec":{"additionalAPIServerLBPorts":[{"name":"extra","port":9345}],
       "subnets":[{"name":"all","role":"cluster","cidrBlocks":["10.0.0.0/16"],
        "routeTable":{"name":"same"},"natGateway":{"name":"same"},
        "serviceEndpoints":[{"service":"Microsoft.Storage","locations":["westeurope"]}],
        "securityGroup":{"name":"same","securityRules":[
         {"name":"web","description":"web","protocol":"Tcp","direction":"Inbound","priority":400,"destinationPorts":"80"},
         {"name":"ssh","description":"ssh","protocol":"Tcp","direction":"Inbound","priority":401,"destinationPorts":"23",
          "sources":["192.0.2.0/24","198.51.100.0/24"]}]}}]}
      """;

  RemovedValuesTest() {
    super(new AzureFixture());
  }

  @Test
  void rulesPortsEndpointsAndTagsAreRemoved() {
    ProviderRun run =
        provisioned(
            AzureNetworksFixture.objects(AzureFixture.NAME, NETWORK).toArray(HasMetadata[]::new));
    PoolRun pool = new PoolRun(run, fixture.declarePool("workers"));
    pool.start(1);
    pool.untilRunning(1);
    String set = ArmType.SCALE_SET.id(AzureFixture.SUBSCRIPTION, "demo", "workers");
    String group = run.clusterParts().get(PartKeys.securityGroup("same")).id();
    String balancer = run.clusterParts().get(PartKeys.KEY_API_BALANCER).id();
    String subnet = run.clusterParts().get(PartKeys.subnet("all")).id();
    ObjectNode changed = look(ArmType.SECURITY_GROUP, group);
    ArrayNode rules = changed.withArray("/properties/securityRules");
    ObjectNode theirs = rules.get(0).deepCopy();
    theirs.put("name", "theirs").withObject("/properties").put("priority", 300);
    rules.add(theirs);
    changed.withObject("/tags").put("owner", "them");
    AzureCalls.put(
        fixture.calls(), AzureFixture.ACCOUNT, ArmType.SECURITY_GROUP, group, changed.toString());
    assertThat(look(ArmType.SCALE_SET, set).path("tags").has("team")).isTrue();
    assertThat(look(ArmType.SUBNET, subnet).toString()).contains("Microsoft.Storage");

    AzureCluster next =
        Mapper.copy(run.object(AzureCluster.class, AzureFixture.NAME), AzureCluster.class);
    next.getSpec().additionalTags = null;
    next.getSpec().networkSpec.additionalAPIServerLBPorts = null;
    var all = next.getSpec().networkSpec.subnets.getFirst();
    all.serviceEndpoints = null;
    var ssh = all.securityGroup.securityRules.get(1);
    ssh.destinationPorts = "22";
    ssh.sources = List.of("192.0.2.0/24");
    all.securityGroup.securityRules = List.of(ssh);
    run.snapshot().put(next);
    pool.untilApplied();

    ObjectNode found = look(ArmType.SECURITY_GROUP, group);
    assertThat(found.at("/properties/securityRules").findValuesAsText("name"))
        .containsExactlyInAnyOrder("allow_apiserver", "ssh", "theirs");
    assertThat(found.toString())
        .contains("192.0.2.0/24", "\"owner\"")
        .doesNotContain("198.51.100", "\"team\"");
    assertThat(look(ArmType.LOAD_BALANCER, balancer).toString())
        .contains("LBRuleHTTPS")
        .doesNotContain("9345");
    assertThat(look(ArmType.SUBNET, subnet).toString()).doesNotContain("Microsoft.Storage");
    assertThat(look(ArmType.SCALE_SET, set).path("tags").has("team")).isFalse();
    assertThat(pool.outdated()).isEmpty();
  }

  private ObjectNode look(ArmType type, String id) {
    return AzureCalls.get(fixture.calls(), AzureFixture.ACCOUNT, type, id);
  }
}
