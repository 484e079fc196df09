package io.clusterapi.simulator.aws.network;

import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Ids;
import io.clusterapi.simulator.aws.call.Parameters;
import io.clusterapi.simulator.aws.call.ResourceType;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The IPv6 blocks of networks and subnets. They lie in the range for documentation. */
public final class Ipv6Blocks {
  static final String SET = "ipv6CidrBlockAssociationSet";
  private static final Pattern FORM = Pattern.compile("([0-9a-f]*:[0-9a-f:]+)/(\\d{1,3})");
  private static final int BITS = 128;

  private Ipv6Blocks() {}

  /** The /56 that AWS gives to a new network. */
  static ArrayNode ofNewVpc() {
    String block = "2001:db8:1%s:1%s00::/56".formatted(Ids.hex(3), Ids.hex(1));
    return array(association("vpc", block).put("ipv6Pool", "Amazon"));
  }

  /** The block that CreateSubnet asks for, if any. It must be a free /64 of the network. */
  static ArrayNode ofNewSubnet(Call call, Resource vpc) {
    Optional<String> wanted = call.parameters().find("Ipv6CidrBlock");
    if (wanted.isEmpty()) {
      return array();
    }
    String block = wanted.get();
    BigInteger base = require(block, "ipv6CidrBlock");
    boolean inside =
        of(vpc)
            .filter(whole ->
                require(whole, "").shiftRight(BITS - 56).equals(base.shiftRight(BITS - 56)))
            .isPresent();
    if (!inside || !block.endsWith("/64")) {
      throw new AwsError("InvalidSubnet.Range", "The IPv6 CIDR '" + block + "' is invalid.");
    }
    if (call.mentioning(ResourceType.SUBNET, vpc.id(), _ -> true).stream()
        .flatMap(subnet -> of(subnet).stream())
        .anyMatch(other -> require(other, "").equals(base))) {
      throw new AwsError(
          "InvalidSubnet.Conflict", "The IPv6 CIDR '" + block + "' conflicts with another subnet");
    }
    return array(association("subnet", block));
  }

  private static ObjectNode association(String owner, String block) {
    return object(
        "associationId",
        Ids.next(owner + "-cidr-assoc-"),
        "ipv6CidrBlock",
        block,
        "ipv6CidrBlockState",
        object("state", "associated"));
  }

  /** The block of a network or subnet. */
  public static Optional<String> of(Resource resource) {
    return Documents.items(resource.shown().path(SET))
        .map(one -> one.path("ipv6CidrBlock").asText())
        .findFirst();
  }

  /** The first address of the block, or AWS's refusal of the parameter. */
  static BigInteger require(String block, String parameter) {
    Matcher form = FORM.matcher(block);
    AwsError refusal =
        AwsError.invalid(
            "Value (%s) for parameter %s is invalid. This is not a valid CIDR block."
                .formatted(block, parameter));
    if (!form.matches() || Integer.parseInt(form.group(2)) > BITS) {
      throw refusal;
    }
    try {
      // In brackets it is a literal: no name is looked up.
      return new BigInteger(1, InetAddress.getByName("[" + form.group(1) + "]").getAddress());
    } catch (UnknownHostException _) {
      throw refusal;
    }
  }

  /** The IPv6 addresses of a new interface, as the request or else its subnet asks for them. */
  public static ArrayNode ofNewInterface(Resource subnet, Parameters given) {
    boolean primary = given.flag("PrimaryIpv6", false);
    int count =
        given
            .number("Ipv6AddressCount")
            .orElse(subnet.shown().path("assignIpv6AddressOnCreation").asBoolean() ? 1 : 0);
    if (primary && count == 0) {
      throw AwsError.invalid("A primary IPv6 address needs an IPv6 address on the interface");
    }
    ArrayNode addresses = array();
    for (int i = 0; i < count; i++) {
      String block =
          of(subnet)
              .orElseThrow(
                  () -> AwsError.invalid("Subnet does not contain any IPv6 CIDR block ranges"));
      String host = ":1%s:1%s:1%s:1%s".formatted(Ids.hex(3), Ids.hex(3), Ids.hex(3), Ids.hex(3));
      addresses.add(
          object("ipv6Address", block.replace("::/64", host), "isPrimaryIpv6", primary && i == 0));
    }
    return addresses;
  }
}
