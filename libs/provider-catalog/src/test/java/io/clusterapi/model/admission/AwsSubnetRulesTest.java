package io.clusterapi.model.admission;

import static io.clusterapi.model.admission.AwsLimitsTest.refusalsOfUpdate;
import static io.clusterapi.model.admission.Objects.create;
import static io.clusterapi.model.admission.Objects.refusals;
import static io.clusterapi.model.admission.Objects.valid;
import static io.clusterapi.model.admission.Objects.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The subnets and ranges of a VPC that the provider makes. */
class AwsSubnetRulesTest {
  private static final String OPEN =
      "{id: open, cidrBlock: 10.0.0.0/24, availabilityZone: a, isPublic: true}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{id: x, availabilityZone: a} | [x].cidrBlock | found none",
        "{id: x, cidrBlock: 10.0.1.0/29, availabilityZone: a} | [x].cidrBlock | from /16 to /28",
        "{id: x, cidrBlock: 10.1.0.0/24, availabilityZone: a} | [x].cidrBlock | is outside",
        "{id: x, cidrBlock: 10.0.0.0/20, availabilityZone: a} | [x].cidrBlock | overlaps",
        "{id: x, cidrBlock: 10.0.1.0/24} | [x].availabilityZone | found none",
        "{id: x, cidrBlock: 10.0.1.0/24, availabilityZone: b} | [x].availabilityZone | requires a public subnet"
      })
  void aSubnetThatCannotBeMadeIsRefused(String subnet, String field, String words) {
    assertThat(
            refusals(
                with("AWSCluster", "spec.network.subnets", "[%s, %s]".formatted(OPEN, subnet))))
        .singleElement()
        .asString()
        .startsWith("spec.network.subnets" + field)
        .contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "secondaryCidrBlock | 10.1.0.0/16 | within 100.64.0.0/10",
        "secondaryCidrBlock | 100.64.0.0/28 | too small",
        "network.vpc.secondaryCidrBlocks | [{ipv4CidrBlock: 10.0.8.0/24}] | overlaps",
        "network.subnets | [" + OPEN + "] | at least 2 zones"
      })
  void aNetworkThatEksCannotUseIsRefused(String field, String value, String words) {
    assertThat(refusals(with("AWSManagedControlPlane", "spec." + field, value)))
        .singleElement()
        .asString()
        .startsWith("spec." + field)
        .contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "subnets | [" + OPEN + "] | subnets[own]: Forbidden: the subnet already exists",
        "subnets | ["
            + OPEN
            + ", {id: own, cidrBlock: 10.1.1.0/24, availabilityZone: a}] | subnets[own]: Forbidden: the subnet already exists",
        "subnets | ["
            + OPEN
            + ", {id: own, cidrBlock: 10.1.0.0/24, availabilityZone: a, isPublic: true}] | subnets[own]: Forbidden: the subnet already exists",
        "vpc.secondaryCidrBlocks | [] | subnets[own].cidrBlock: Forbidden: 10.1.0.0/24 is outside",
        "vpc.cidrBlock | 10.0.0.0/17 | vpc.cidrBlock: Forbidden: the VPC was created with",
        "vpc.availabilityZoneUsageLimit | 2 | vpc.availabilityZoneUsageLimit: Forbidden"
      })
  void aChangeThatCannotBeFollowedIsRefused(String field, String value, String error) {
    assertThat(refusalsOfUpdate(built(), with(built(), "spec.network." + field, value)))
        .singleElement()
        .asString()
        .startsWith("spec.network." + error);
  }

  @Test
  void aManifestWithoutIdentifiersMayAddSubnetsAndTags() {
    String subnets =
        """
        [{id: own, cidrBlock: 10.1.0.0/24, availabilityZone: a, tags: {role: nodes}}, %s,
         {id: more, cidrBlock: 10.0.2.0/24, availabilityZone: b, isPublic: true}]
        """
            .formatted(OPEN);

    assertThat(refusalsOfUpdate(built(), with(built(), "spec.network.subnets", subnets))).isEmpty();
  }

  private static ObjectNode built() {
    String network =
        """
        {vpc: {id: vpc-1, cidrBlock: 10.0.0.0/16, secondaryCidrBlocks: [{ipv4CidrBlock: 10.1.0.0/16}]},
         subnets: [{id: open, resourceID: subnet-1, cidrBlock: 10.0.0.0/24, availabilityZone: a, isPublic: true},
                   {id: own, resourceID: subnet-2, cidrBlock: 10.1.0.0/24, availabilityZone: a}]}
        """;
    return with(
        create(with(valid("AWSCluster"), "spec.network", network)).object(),
        "status",
        "{ready: true, conditions: [{type: InternetGatewayReady, status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z'}]}");
  }

  @ParameterizedTest
  @CsvSource({
    "vpc.internetGatewayId",
    "vpc.ipv6.egressOnlyInternetGatewayId",
    "subnets[open].resourceID",
    "subnets[open].routeTableId",
    "subnets[open].natGatewayId"
  })
  void aNewIdentifierInTheProvidersVpcGetsAWarning(String field) {
    ObjectNode file = withIdentifier(field, "first");
    assertThat(Objects.create(file.deepCopy()).warnings())
        .singleElement()
        .asString()
        .contains(field, "first");

    file = with(file, "spec.network.vpc.id", "vpc-1");
    assertThat(Objects.create(file.deepCopy()).warnings()).as("existing or moved").isEmpty();

    ObjectNode stored =
        with(
            Objects.create(file.deepCopy()).object(),
            "status.conditions",
            "[{type: InternetGatewayReady}]");
    assertThat(Objects.update(stored, file).warnings()).isEmpty();
    assertThat(
            Objects.update(
                    stored, with(withIdentifier(field, "second"), "spec.network.vpc.id", "vpc-1"))
                .warnings())
        .singleElement()
        .asString()
        .contains(field, "second");
  }

  private static ObjectNode withIdentifier(String field, String value) {
    return field.startsWith("vpc")
        ? with("AWSCluster", "spec.network." + field, value)
        : with(
            "AWSCluster",
            "spec.network.subnets",
            "["
                + OPEN.replace(
                    "}", ", %s: %s}]".formatted(field.replaceFirst(".*\\.", ""), value)));
  }
}
