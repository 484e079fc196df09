package io.clusterapi.simulator.aws.network;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.ClientTokens;
import io.clusterapi.simulator.aws.call.Filters;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Egress-only internet gateways. Each is attached to its network for life. */
public final class EgressGateways {
  private static final ResourceType TYPE = ResourceType.EGRESS_GATEWAY;
  private static final String ID = "EgressOnlyInternetGatewayId";

  private final ClientTokens tokens = new ClientTokens();

  public void addTo(Actions actions) {
    actions
        .write("CreateEgressOnlyInternetGateway", this::create)
        .read("DescribeEgressOnlyInternetGateways", this::describe)
        .write("DeleteEgressOnlyInternetGateway", this::delete);
  }

  /** The gateways of a network: none or one. */
  static List<Resource> attachedTo(Call call, String vpc) {
    return call.mentioning(
        TYPE,
        vpc,
        gateway -> Documents.anyWhere(gateway.shown().path("attachmentSet"), "vpcId", vpc));
  }

  private ObjectNode create(Call call) {
    String token = call.parameters().get("ClientToken", "");
    String fingerprint = call.parameters().canonical("ClientToken", "DryRun");
    Optional<List<String>> made = tokens.find(call, token, fingerprint);
    if (made.isPresent()) {
      return object("egressOnlyInternetGateway", call.require(TYPE, made.get().getFirst()).shown());
    }
    Resource vpc = call.named(ResourceType.VPC, "VpcId");
    if (!attachedTo(call, vpc.id()).isEmpty()) {
      throw new AwsError(
          "ResourceLimitExceeded",
          "Network " + vpc.id() + " already has an egress-only internet gateway");
    }
    Map<String, String> tags = Tags.specified(call, TYPE);
    String id = Ids.next(TYPE.prefix());
    ObjectNode shown =
        object(
            "egressOnlyInternetGatewayId",
            id,
            "attachmentSet",
            array(object("vpcId", vpc.id(), "state", "attached")),
            "tagSet",
            Tags.set(tags));
    Records.create(call, TYPE, id, tags.getOrDefault("Name", ""), shown, tags, token);
    tokens.remember(call, token, fingerprint, List.of(id));
    return object("egressOnlyInternetGateway", shown);
  }

  /** It knows only filters on tags, and an unknown identifier is no error. */
  private ObjectNode describe(Call call) {
    List<String> ids = call.parameters().list(ID);
    List<Resource> found =
        Filters.of()
            .apply(
                call,
                call.mentioningAny(
                    TYPE,
                    ids.isEmpty() ? Filters.rarest(call, TYPE) : ids,
                    one -> ids.isEmpty() || ids.contains(one.id())));
    return object(
        "egressOnlyInternetGatewaySet", arrayOf(found.stream().map(Resource::shown).toList()));
  }

  private ObjectNode delete(Call call) {
    Resource gateway = call.named(TYPE, ID);
    RouteTables.blackhole(call, gateway.id());
    Records.delete(call, TYPE, gateway);
    return object("returnCode", true);
  }
}
