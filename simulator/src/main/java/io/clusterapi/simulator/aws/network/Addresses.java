package io.clusterapi.simulator.aws.network;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Actions;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Cidr;
import io.clusterapi.simulator.aws.call.Describing;
import io.clusterapi.simulator.aws.call.Filters;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Quotas;
import io.clusterapi.simulator.aws.call.Records;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.aws.call.Tags;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.Scope;
import java.util.Map;

/** Elastic addresses, and the public ones that instances get from the pool. */
public final class Addresses {
  /** The block kept for measurements: never a real host, and 131 072 of them. */
  private static final Cidr PUBLIC = Cidr.parse("198.18.0.0/15").orElseThrow();

  private static final Scope SEQUENCES = new Scope("simulator", "", "");

  private final Quotas quotas;

  public Addresses(Quotas quotas) {
    this.quotas = quotas;
  }

  public void addTo(Actions actions) {
    Describing own =
        Describing.of(
            ResourceType.ELASTIC_IP,
            "AllocationId",
            "addressesSet",
            Filters.of(
                "allocation-id",
                "allocationId",
                "association-id",
                "associationId",
                "domain",
                "domain",
                "instance-id",
                "instanceId",
                "network-interface-id",
                "networkInterfaceId",
                "public-ip",
                "publicIp",
                "private-ip-address",
                "privateIpAddress"));
    actions
        .write("AllocateAddress", this::allocate)
        .read("DescribeAddresses", call -> withManaged(call, own.apply(call)))
        .write("ReleaseAddress", this::release)
        .write("AssociateAddress", this::associateByCall)
        .write("DisassociateAddress", this::disassociateByCall);
  }

  /** A public Application Load Balancer has an address in each zone, outside the quota. */
  private static ObjectNode withManaged(Call call, ObjectNode answer) {
    if (call.parameters().hasGroup("Filter") || call.parameters().hasGroup("AllocationId")) {
      return answer;
    }
    int number = 0;
    for (Resource balancer : call.list(ResourceType.LOAD_BALANCER)) {
      if (balancer.text("Type").equals("application")
          && balancer.text("Scheme").equals("internet-facing")) {
        for (int zone = 0; zone < balancer.shown().path("AvailabilityZones").size(); zone++) {
          number++;
          answer
              .withArrayProperty("addressesSet")
              .add(
                  object(
                      "publicIp",
                      PUBLIC.address(PUBLIC.size() - 1 - number),
                      "allocationId",
                      "eipalloc-%017x".formatted(number),
                      "domain",
                      "vpc",
                      "publicIpv4Pool",
                      "amazon",
                      "serviceManaged",
                      "alb"));
        }
      }
    }
    return answer;
  }

  private ObjectNode allocate(Call call) {
    quotas.check(
        ResourceType.ELASTIC_IP,
        () -> call.list(ResourceType.ELASTIC_IP).size(),
        "AddressLimitExceeded",
        "The maximum number of addresses has been reached.");
    String domain = call.parameters().get("Domain", "vpc");
    if (!domain.equals("vpc")) {
      throw AwsError.invalid("Value (" + domain + ") for parameter domain is invalid.");
    }
    Map<String, String> tags = Tags.specified(call, ResourceType.ELASTIC_IP);
    String id = Ids.next("eipalloc-");
    ObjectNode shown =
        object(
            "publicIp",
            nextPublic(call),
            "allocationId",
            id,
            "domain",
            domain,
            "networkBorderGroup",
            call.region(),
            "publicIpv4Pool",
            "amazon",
            "tagSet",
            Tags.set(tags));
    Records.create(call, ResourceType.ELASTIC_IP, id, shown, tags);
    ObjectNode answer = shown.deepCopy();
    answer.remove("tagSet");
    return answer;
  }

  public static String nextPublic(Call call) {
    Resource sequence =
        call.transaction()
            .find(SEQUENCES, "sequence", "public-address")
            .orElseGet(() ->
                call.transaction()
                    .create(SEQUENCES, "sequence", "public-address", object("last", 0L), object()));
    long next = sequence.shown().path("last").asLong() % (PUBLIC.size() - 2) + 1;
    call.transaction().put(sequence.with(shown -> shown.put("last", next)));
    return PUBLIC.address(next);
  }

  private ObjectNode release(Call call) {
    Resource address = call.named(ResourceType.ELASTIC_IP, "AllocationId");
    if (ofNatGateway(call, address)) {
      throw new AwsError(
          "AuthFailure", "You do not have permission to access the specified resource.");
    }
    if (address.shown().has("associationId")) {
      throw new AwsError(
          "InvalidIPAddress.InUse", "Address " + address.text("publicIp") + " is in use.");
    }
    Records.delete(call, ResourceType.ELASTIC_IP, address);
    return object("return", true);
  }

  /** The address of a NAT gateway is AWS' own affair until some time after the gateway is gone. */
  private static boolean ofNatGateway(Call call, Resource address) {
    return call.heardOf(ResourceType.ELASTIC_IP, address.id())
        .flatMap(
            one -> call.heardOf(ResourceType.NETWORK_INTERFACE, one.text("networkInterfaceId")))
        .filter(one -> one.text("interfaceType").equals("nat_gateway"))
        .isPresent();
  }

  private ObjectNode associateByCall(Call call) {
    Resource address = call.named(ResourceType.ELASTIC_IP, "AllocationId");
    Resource target;
    if (call.parameters().has("NetworkInterfaceId")) {
      target = call.named(ResourceType.NETWORK_INTERFACE, "NetworkInterfaceId");
    } else {
      Resource instance = call.named(ResourceType.INSTANCE, "InstanceId");
      target =
          NetworkInterfaces.ofInstance(call, instance.id()).stream()
              .findFirst()
              .orElseThrow(() ->
                  new AwsError(
                      "InvalidInstanceID",
                      "The instance '" + instance.id() + "' is not in a valid state"));
    }
    if (address.shown().has("associationId")
        && !call.parameters().flag("AllowReassociation", false)) {
      throw new AwsError(
          "Resource.AlreadyAssociated",
          "resource "
              + address.id()
              + " is already associated with associate-id "
              + address.text("associationId"));
    }
    disassociate(call, address);
    String association = associate(call, address.id(), target);
    return object("return", true, "associationId", association);
  }

  /** Gives the address to the interface. */
  static String associate(Call call, String allocation, Resource networkInterface) {
    Resource address = call.require(ResourceType.ELASTIC_IP, allocation);
    String association = Ids.next("eipassoc-");
    String instance = networkInterface.shown().path("attachment").path("instanceId").asText("");
    call.transaction()
        .put(
            address.with(shown -> {
              shown.put("associationId", association);
              shown.put("networkInterfaceId", networkInterface.id());
              shown.put("networkInterfaceOwnerId", call.account());
              shown.put("privateIpAddress", networkInterface.text("privateIpAddress"));
              if (!instance.isEmpty()) {
                shown.put("instanceId", instance);
              }
            }));
    ObjectNode association2 =
        association(call, address.text("publicIp"), call.account())
            .put("allocationId", allocation)
            .put("associationId", association);
    call.transaction().put(networkInterface.with(shown -> shown.set("association", association2)));
    return association;
  }

  /** How an interface shows its public address. */
  public static ObjectNode association(Call call, String publicIp, String owner) {
    String suffix = call.region().equals("us-east-1") ? "compute-1" : call.region() + ".compute";
    return object(
        "publicIp",
        publicIp,
        "publicDnsName",
        "ec2-" + publicIp.replace('.', '-') + "." + suffix + ".amazonaws.com",
        "ipOwnerId",
        owner);
  }

  private ObjectNode disassociateByCall(Call call) {
    String association = call.parameters().require("AssociationId");
    Resource address =
        call
            .mentioning(
                ResourceType.ELASTIC_IP,
                association,
                one -> one.text("associationId").equals(association))
            .stream()
            .findFirst()
            .orElseThrow(() ->
                new AwsError(
                    "InvalidAssociationID.NotFound",
                    "The association ID '" + association + "' does not exist"));
    disassociate(call, address);
    return object("return", true);
  }

  static void disassociateInterface(Call call, String networkInterface) {
    call.mentioning(
            ResourceType.ELASTIC_IP,
            networkInterface,
            address -> address.text("networkInterfaceId").equals(networkInterface))
        .forEach(address -> disassociate(call, address));
  }

  private static void disassociate(Call call, Resource address) {
    String networkInterface = address.text("networkInterfaceId");
    call.transaction()
        .put(
            address.with(shown -> {
              shown.remove("associationId");
              shown.remove("networkInterfaceId");
              shown.remove("networkInterfaceOwnerId");
              shown.remove("privateIpAddress");
              shown.remove("instanceId");
            }));
    call.find(ResourceType.NETWORK_INTERFACE, networkInterface)
        .ifPresent(one -> call.transaction().put(one.with(shown -> shown.remove("association"))));
  }

  /** True when something in the network has a public address, which keeps its gateway attached. */
  static boolean mappedIn(Call call, String vpc) {
    return call.mentioning(ResourceType.NETWORK_INTERFACE, vpc, _ -> true).stream()
        .anyMatch(one -> one.text("vpcId").equals(vpc) && one.shown().has("association"));
  }

  static boolean isAssociated(Resource address) {
    return address.shown().has("associationId");
  }

  static ObjectNode ofNatGateway(Resource networkInterface, Resource address) {
    return object(
        "allocationId",
        address.id(),
        "networkInterfaceId",
        networkInterface.id(),
        "privateIp",
        networkInterface.text("privateIpAddress"),
        "publicIp",
        address.text("publicIp"),
        "isPrimary",
        true);
  }
}
