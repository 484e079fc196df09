package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of an AzureCluster's subnets that would never reach Azure. */
class AzureSubnetEditsTest {
  private static final String RULES =
      "securityGroup: {name: one, securityRules: [{name: web, description: web, protocol: Tcp, direction: Inbound}]}";

  private static ObjectNode cluster(String first, String second) {
    return with(
        "AzureCluster",
        "spec.networkSpec.subnets",
        "[{name: a, role: cluster, %s}, {name: b, role: node, %s}]".formatted(first, second));
  }

  private static ObjectNode ready(ObjectNode cluster, String... conditions) {
    ObjectNode stored = cluster.deepCopy();
    var list = stored.putObject("status").put("ready", true).putArray("conditions");
    for (String type : conditions) {
      list.addObject()
          .put("type", type)
          .put("status", "True")
          .put("lastTransitionTime", "2030-01-01T00:00:00Z");
    }
    return stored;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "securityGroup.securityRules | securityGroup: {name: one} | " + RULES,
        "natGateway.zones | natGateway: {name: one} | natGateway: {name: one, zones: ['1']}",
        "natGateway.ip.name | natGateway: {name: one} | natGateway: {name: one, ip: {name: own}}"
      })
  void onlyTheFirstSubnetDescribesASharedResource(String field, String named, String described) {
    ObjectNode ignored = cluster(named, described);
    ObjectNode plain = cluster(named, named);

    assertThat(refusals(plain, ignored))
        .singleElement()
        .asString()
        .contains("subnets[b]." + field, "subnet a");
    assertThat(create(ignored).warnings()).singleElement().asString().contains(field);
    assertThat(refusals(ignored, ignored)).isEmpty();
    assertThat(refusals(plain, cluster(described, named))).isEmpty();
    assertThat(refusals(plain, cluster(described, described))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "securityRules | " + RULES,
        "serviceEndpoints | serviceEndpoints: [{service: Microsoft.Storage, locations: [westeurope]}]"
      })
  void theUsersOwnNetworkTakesNoNewSettings(String field, String setting) {
    ObjectNode plain = cluster("", "");
    ObjectNode next = cluster(setting, "");

    assertThat(refusals(ready(plain, "SubnetsReady"), next))
        .singleElement()
        .asString()
        .contains(field, "that you supplied");
    assertThat(refusals(ready(next, "SubnetsReady"), next)).isEmpty();
    assertThat(refusals(ready(plain, "SubnetsReady", "SecurityGroupsReady"), next)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"two, first, own, ip.name", "one, second, own, ip.dnsName"})
  void aReplacementCannotTakeWhatItsPredecessorHolds(
      String gateway, String address, String label, String field) {
    String nat = "natGateway: {name: %s, ip: {name: %s, dnsName: %s}}";
    ObjectNode stored = ready(cluster(nat.formatted("one", "first", "own"), ""));

    assertThat(refusals(stored, cluster(nat.formatted(gateway, address, label), "")))
        .singleElement()
        .asString()
        .contains("natGateway." + field);
    assertThat(refusals(stored, cluster(nat.formatted(gateway, "second", "other"), ""))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"pip-c1-apiserver, apiServerLB", "a/b, without a slash"})
  void aGatewayNeedsAnAddressOfItsOwn(String address, String reason) {
    assertThat(refusals(cluster("natGateway: {name: one, ip: {name: %s}}".formatted(address), "")))
        .singleElement()
        .asString()
        .contains("subnets[a].natGateway.ip.name", reason);
  }
}
