package io.clusterapi.model.infrastructure.aws.descriptor;

import static io.clusterapi.model.infrastructure.aws.descriptor.AWSClusterLimits.VPC;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.aws.Cidr;
import io.clusterapi.model.infrastructure.aws.NetworkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules for the ranges and subnets of a VPC that the provider makes. */
final class AWSSubnetRules {
  private static final String SUBNETS = "network.subnets";
  private static final String RANGES = VPC + "secondaryCidrBlocks";
  private static final String POD_RANGE = "secondaryCidrBlock";
  private static final String LIMIT = VPC + "availabilityZoneUsageLimit";
  private static final String USABLE = "expected an IPv4 range from /16 to /28, found ";
  private static final List<Cidr> POD_RANGES =
      List.of(Cidr.parse("100.64.0.0/10"), Cidr.parse("198.19.0.0/16"));

  /** The longest prefix of a VPC that holds the default subnets of three zones. */
  private static final int SMALLEST_DIVIDED = 24;

  private static final int MOST_SUBNETS = 200;
  private static final int MOST_RANGES = 50;

  private record Subnet(JsonNode tree) {
    String field(String name) {
      return "%s[%s]%s".formatted(SUBNETS, tree.path("id").asText(), name);
    }

    Optional<Cidr> range() {
      return Cidr.usable(Trees.text(tree, "cidrBlock"));
    }

    String zone() {
      return Trees.text(tree, "availabilityZone");
    }

    boolean isPublic() {
      return tree.path("isPublic").asBoolean();
    }

    boolean isForPods() {
      return tree.path("tags").path(NetworkSpec.ASSOCIATION).asText().equals(NetworkSpec.FOR_PODS);
    }
  }

  private AWSSubnetRules() {}

  /** The spec names a VPC in both cases, but only the provider's own has this condition. */
  static boolean hasMadeVpc(JsonNode stored) {
    return !Trees.text(stored, "spec." + VPC + "id").isEmpty()
        && Trees.at(stored, "status.conditions")
            .valueStream()
            .anyMatch(condition -> condition.path("type").asText().equals("InternetGatewayReady"));
  }

  static void find(Findings found, boolean eks) {
    if (found.at(SUBNETS).size() > MOST_SUBNETS || found.at(RANGES).size() > MOST_RANGES) {
      found.add(
          "network",
          "may have at most %d subnets and %d secondary ranges"
              .formatted(MOST_SUBNETS, MOST_RANGES));
      return;
    }
    List<Subnet> subnets = subnets(found.at(SUBNETS));
    String text = primaryRange(found.text(VPC + "cidrBlock"));
    Optional<Cidr> primary = Cidr.usable(text);
    if (primary.isEmpty()) {
      found.add(VPC + "cidrBlock", USABLE + text);
      return;
    }
    if (subnets.isEmpty() && primary.get().prefix() > SMALLEST_DIVIDED) {
      found.add(
          VPC + "cidrBlock",
          ("%s is too small for the default subnets: use a /%d or larger range, or declare"
                  + " spec.network.subnets")
              .formatted(text, SMALLEST_DIVIDED));
    }
    List<Cidr> ranges = new ArrayList<>(List.of(primary.get()));
    found.at(RANGES).forEach(one -> addRange(found, RANGES, one.path("ipv4CidrBlock"), ranges));
    podRange(found, subnets, ranges);
    subnetRanges(found, subnets, ranges);
    zones(found, subnets, eks);
  }

  private static void addRange(Findings found, String field, JsonNode text, List<Cidr> ranges) {
    Optional<Cidr> range = Cidr.usable(text.asText());
    if (range.isEmpty()) {
      found.add(field, text, USABLE + text.asText());
    } else if (ranges.stream().anyMatch(range.get()::overlaps)) {
      found.add(
          field, text, text.asText() + " overlaps another range of the VPC: choose a free one");
    } else {
      ranges.add(range.get());
    }
  }

  private static void podRange(Findings found, List<Subnet> subnets, List<Cidr> ranges) {
    if (!found.isFilled(POD_RANGE)) {
      return;
    }
    String text = found.text(POD_RANGE);
    Optional<Cidr> range =
        Cidr.usable(text).filter(one -> POD_RANGES.stream().anyMatch(all -> all.contains(one)));
    if (range.isEmpty()) {
      found.add(
          POD_RANGE, "expected a /16 to /28 within 100.64.0.0/10 or 198.19.0.0/16, found " + text);
      return;
    }
    if (!found.isFilled(RANGES)) {
      addRange(found, POD_RANGE, found.at(POD_RANGE), ranges);
    } else if (ranges.indexOf(range.get()) < 1) {
      found.add(POD_RANGE, "this range must also be listed in spec.%s".formatted(RANGES));
    }
    int zones =
        subnets.isEmpty()
            ? found.at(LIMIT).asInt(3)
            : zones(subnets.stream().filter(one -> !one.isPublic())).size();
    if (zones > 0 && !range.get().canSplit(zones)) {
      found.add(
          POD_RANGE,
          "%s is too small for a subnet in each of %d zones: use a larger range"
              .formatted(text, zones));
    }
  }

  private static void subnetRanges(Findings found, List<Subnet> subnets, List<Cidr> ranges) {
    List<Cidr> taken = new ArrayList<>();
    for (Subnet subnet : subnets) {
      JsonNode text = subnet.tree.path("cidrBlock");
      String field = subnet.field(".cidrBlock");
      Cidr range = subnet.range().orElse(null);
      if (range == null) {
        found.add(
            field,
            text,
            USABLE
                + (text.asText("").isEmpty()
                    ? "none. An existing subnet needs spec.network.vpc.id"
                    : text.asText()));
      } else if (ranges.stream().noneMatch(one -> one.contains(range))) {
        found.add(
            field,
            text,
            "%s is outside the VPC's ranges %s: correct it, or add a range to spec.%s"
                .formatted(range, ranges, RANGES));
      } else if (taken.stream().anyMatch(range::overlaps)) {
        found.add(field, text, range + " overlaps another subnet: choose a free range");
      } else {
        taken.add(range);
      }
    }
  }

  private static void zones(Findings found, List<Subnet> subnets, boolean eks) {
    Set<String> open = zones(subnets.stream().filter(Subnet::isPublic));
    for (Subnet subnet : subnets) {
      JsonNode zone = subnet.tree.path("availabilityZone");
      if (subnet.zone().isEmpty()) {
        found.add(
            subnet.field(".availabilityZone"),
            zone,
            "expected the availability zone of the new subnet, found none");
      } else if (!open.contains(subnet.zone())) {
        found.add(
            subnet.field(".availabilityZone"),
            zone,
            ("the private subnets in zone %s need a NAT gateway, which requires a public subnet in"
                    + " the same zone: add a public subnet")
                .formatted(subnet.zone()));
      } else if (subnet.isPublic() && subnet.isForPods()) {
        found.add(subnet.field(".isPublic"), zone, "a subnet for Pods must be private");
      }
    }
    if (eks && open.size() == 1) {
      found.add(
          SUBNETS,
          "EKS needs subnets in at least 2 zones, but the only zone with a public subnet is "
              + open);
    }
  }

  /** Refuses changes that AWS cannot follow, or that would take a subnet from its users. */
  static void checkUpdate(JsonNode spec, JsonNode old, Problems problems) {
    String range = primaryRange(Trees.text(old, VPC + "cidrBlock"));
    if (!range.equals(primaryRange(Trees.text(spec, VPC + "cidrBlock")))) {
      problems.forbidden(
          "spec." + VPC + "cidrBlock",
          ("the VPC was created with the range %s, which cannot change: restore that value."
                  + " To get more addresses, add ranges to spec.%s")
              .formatted(range, RANGES));
    }
    List<Subnet> before = subnets(Trees.at(old, SUBNETS));
    List<Subnet> after = subnets(Trees.at(spec, SUBNETS));
    if (after.size() <= before.size()
        && Trees.at(spec, LIMIT).asInt(3) != Trees.at(old, LIMIT).asInt(3)) {
      problems.forbidden(
          "spec." + LIMIT,
          "cannot change after the zones are selected: restore the previous value."
              + " To use another zone, add subnets for it to spec."
              + SUBNETS);
    }
    if (after.size() > MOST_SUBNETS) {
      return;
    }
    for (Subnet made : before) {
      if (!Trees.text(made.tree, "resourceID").isEmpty() && made.range().isPresent()) {
        checkKept(made, after, spec, problems);
      }
    }
  }

  private static void checkKept(Subnet made, List<Subnet> after, JsonNode spec, Problems problems) {
    Optional<Subnet> same =
        after.stream().filter(one -> one.range().equals(made.range())).findFirst();
    Cidr range = made.range().orElseThrow();
    if (same.isEmpty() && !isListedAgain(range, after, spec)) {
      problems.forbidden(
          "spec." + made.field(""),
          ("the subnet already exists in AWS with the range %s, so you cannot remove its entry or"
                  + " change its range: restore the entry")
              .formatted(range));
    }
    same.filter(one ->
            !one.zone().equals(made.zone())
                || one.isPublic() != made.isPublic()
                || one.isForPods() != made.isForPods())
        .ifPresent(one ->
            problems.forbidden(
                "spec." + one.field(""),
                ("the subnet already exists in AWS, so its availabilityZone, isPublic and tag %s cannot"
                        + " change: restore those values, and add another subnet instead")
                    .formatted(NetworkSpec.ASSOCIATION)));
  }

  /** A manifest need not name the subnets that the provider has put into the list. */
  private static boolean isListedAgain(Cidr range, List<Subnet> after, JsonNode spec) {
    Stream<String> derived =
        Stream.of(
            Trees.text(spec, POD_RANGE),
            after.isEmpty() ? primaryRange(Trees.text(spec, VPC + "cidrBlock")) : "");
    return derived.flatMap(text -> Cidr.usable(text).stream()).anyMatch(one -> one.contains(range));
  }

  private static String primaryRange(String declared) {
    return declared.isEmpty() ? NetworkSpec.DEFAULT_RANGE : declared;
  }

  private static List<Subnet> subnets(JsonNode list) {
    return list.valueStream().map(Subnet::new).toList();
  }

  private static Set<String> zones(Stream<Subnet> subnets) {
    return subnets.map(Subnet::zone).collect(Collectors.toSet());
  }
}
