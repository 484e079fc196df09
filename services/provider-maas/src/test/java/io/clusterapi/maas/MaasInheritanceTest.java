package io.clusterapi.maas;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.maas.planning.PartKinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.contract.InheritanceContract;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.simulator.maas.MaasCloud;
import org.junit.jupiter.api.Test;

/** Machines without agent name and owner data, and a name with a random part and no TXT record. */
class MaasInheritanceTest extends InheritanceContract<MaasFixture> {
  private static final String NAME = "demo-4f9a1c.maas.example.internal";

  MaasInheritanceTest() {
    super(new MaasFixture());
  }

  @Test
  void theNameGoesOnFollowingTheControlPlane() {
    ProviderRun run = arrive();
    assertThat(surveyAll(run)).isEmpty();

    run.provision("cp-1", true, "");

    run.until(
        "the name has both machines",
        () -> call("GET", "dnsresources/?fqdn=" + NAME, "").at("/0/ip_addresses").size() == 2);
    assertThat(run.clusterParts()).containsOnlyKeys(PartKinds.KEY_DNS_NAME);
    assertThat(made("dns-resource")).isOne();
  }

  @Override
  protected void layOutCluster(ProviderRun run, ObjectNode cluster) {
    call("POST", "dnsresources/", "fqdn=" + NAME + "&address_ttl=10&ip_addresses=");
    cluster.withObject("/spec/controlPlaneEndpoint").put("host", NAME).put("port", 6443);
    cluster.set("status", json("{'ready':true,'network':{'dnsName':'" + NAME + "'}}"));
  }

  @Override
  protected String layOutMachine(ProviderRun run, String name, boolean controlPlane) {
    String id =
        call("POST", "machines/?op=allocate", "cpu_count=4&mem=8192&pool=default")
            .path("system_id")
            .asText();
    call(
        "POST",
        "machines/" + id + "/?op=deploy",
        "osystem=custom&distro_series=ubuntu-2404-kube-v1.35.3");
    await(() ->
        call("GET", "machines/" + id + "/", "").path("status_name").asText().equals("Deployed"));
    return "maas:///"
        + call("GET", "machines/" + id + "/", "").at("/zone/name").asText()
        + "/"
        + id;
  }

  @Override
  protected String missingHost() {
    return "maas:///default/nosuch";
  }

  private JsonNode call(String method, String path, String body) {
    try {
      return Mapper.json()
          .readTree(fixture.send(cloud.simulator().uri(), MaasCloud.API_KEY, method, path, body));
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }
}
