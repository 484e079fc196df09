package io.clusterapi.gateway.host.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.outbound.WebhookCalls;
import org.junit.jupiter.api.Test;

class WebhookAddressTest {
  @Test
  void aServiceIsCalledByItsNameInTheCluster() {
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    ObjectNode service = config.putObject("service").put("namespace", "team").put("name", "policy");
    assertThat(WebhookCalls.address(config)).isEqualTo("https://policy.team.svc:443/");

    service.put("port", 8443).put("path", "/validate");
    assertThat(WebhookCalls.address(config)).isEqualTo("https://policy.team.svc:8443/validate");
  }
}
