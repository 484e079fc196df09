package io.clusterapi.aws.cloud.network;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.Ec2Driver;
import io.clusterapi.aws.cloud.driver.Retagging;
import io.clusterapi.aws.planning.Params;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.Sighting;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.EgressOnlyInternetGateway;
import software.amazon.awssdk.services.ec2.model.ResourceType;

/** The egress-only internet gateway of a VPC with IPv6. */
public final class EgressGatewayDriver extends Ec2Driver {
  public EgressGatewayDriver(AwsCalls calls) {
    super(calls);
  }

  @Override
  public String kind() {
    return PartKinds.EGRESS_GATEWAY;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.TOKEN;
  }

  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.READ,
            "DescribeEgressOnlyInternetGateways for " + attempt.key(),
            ec2 -> ec2.describeEgressOnlyInternetGateways(r -> r.filters(AwsCalls.mine(attempt))))
        .map(answer -> ids(answer.egressOnlyInternetGateways()).stream().findFirst());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    Map<String, String> tags = attempt.parameters(Params.InternetGateway.class).tags();
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.CREATE_WITH_TOKEN,
            "CreateEgressOnlyInternetGateway",
            ec2 ->
                ec2.createEgressOnlyInternetGateway(r ->
                    r.vpcId(attempt.input(PartKinds.KEY_VPC))
                        .clientToken(attempt.token())
                        .tagSpecifications(
                            AwsCalls.tags(ResourceType.EGRESS_ONLY_INTERNET_GATEWAY, tags))))
        .map(answer -> answer.egressOnlyInternetGateway().egressOnlyInternetGatewayId());
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    Map<String, String> tags = attempt.parameters(Params.InternetGateway.class).tags();
    return Retagging.ec2(calls, attempt, id, tags).map(_ -> PartOutcome.ready(id, Map.of()));
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return calls
        .ec2(
            attempt.account(),
            AwsCalls.WRITE,
            "DeleteEgressOnlyInternetGateway " + id,
            ec2 -> ec2.deleteEgressOnlyInternetGateway(r -> r.egressOnlyInternetGatewayId(id)))
        .map(_ -> PartOutcome.gone());
  }

  /** This call has no filter for identifiers, but it leaves unknown ones out. */
  @Override
  public boolean isProvenByOthers() {
    return true;
  }

  @Override
  protected Uni<Map<String, Sighting>> describe(Account account, List<String> ids) {
    return calls
        .ec2(
            account,
            AwsCalls.READ,
            "DescribeEgressOnlyInternetGateways",
            ec2 -> ec2.describeEgressOnlyInternetGateways(r -> r.egressOnlyInternetGatewayIds(ids)))
        .map(answer -> ready(ids(answer.egressOnlyInternetGateways())));
  }

  private static List<String> ids(List<EgressOnlyInternetGateway> gateways) {
    return gateways.stream().map(EgressOnlyInternetGateway::egressOnlyInternetGatewayId).toList();
  }
}
