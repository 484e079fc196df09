package io.clusterapi.model.infrastructure.vsphere.descriptor;

import static io.clusterapi.model.conversion.Steps.dropIfEmpty;
import static io.clusterapi.model.conversion.Steps.dropIfUnset;
import static io.clusterapi.model.conversion.Steps.move;
import static io.clusterapi.model.conversion.Steps.onlyInStorage;
import static io.clusterapi.model.conversion.Steps.special;
import static io.clusterapi.model.conversion.Steps.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conversion.Scope;
import io.clusterapi.model.conversion.StatusSteps;
import io.clusterapi.model.conversion.Step;
import io.clusterapi.model.conversion.Trees;
import io.clusterapi.model.conversion.VersionPair;
import io.clusterapi.model.ipam.Ip;
import io.clusterapi.model.ipam.IpRange;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** The older versions of pools, claims and addresses. */
final class IpamConversion {
  /** Upstream's annotation. With "false", only the v1alpha1 form has the cluster's label. */
  private static final String LABEL_SET = "conversion.cluster.x-k8s.io/cluster-name-label-set";

  private static final Step ADDRESS = within("spec", dropIfUnset("gateway"));
  private static final Step POOL =
      within(
          "spec",
          onlyInStorage(
              "excludedAddresses", "allocateReservedIPAddresses", "addressReuseGracePeriodSeconds"),
          dropIfUnset("subnet", "start", "end"),
          special(IpamConversion::addRange, _ -> {}));

  static final List<VersionPair> PAIRS =
      List.of(
          VersionPair.of(Groups.IPAM, "IPAddress", ADDRESS),
          VersionPair.of(
              Groups.IPAM,
              "IPAddressClaim",
              within("spec", dropIfUnset("clusterName")),
              within(
                  "status",
                  StatusSteps.versioned(List.of("conditions"), List.of("conditions")),
                  dropIfEmpty("addressRef"))),
          alpha("IPAddress", Groups.V1BETA2, ADDRESS),
          alpha(
              "IPAddressClaim",
              Groups.V1BETA2,
              special(IpamConversion::clusterFromLabel, IpamConversion::clusterToLabel),
              within(
                  "status",
                  move("conditions", "deprecated.v1beta1.conditions"),
                  onlyInStorage("conditions"),
                  dropIfEmpty("addressRef"))),
          alpha("InClusterIPPool", Groups.V1ALPHA2, POOL),
          alpha("GlobalInClusterIPPool", Groups.V1ALPHA2, POOL));

  private IpamConversion() {}

  private static VersionPair alpha(String kind, String stored, Step... steps) {
    return new VersionPair(Groups.IPAM, kind, Groups.V1ALPHA1, stored, true, Step.all(steps));
  }

  /** Turns subnet, start and end into one more range. A subnet's own two ends stay outside. */
  private static void addRange(Scope spec) {
    Optional<IpRange> subnet = takeSubnet(spec);
    Optional<Ip> start =
        takeAddress(spec, "start")
            .or(() -> subnet.map(net -> new Ip(net.first().add(BigInteger.ONE), net.bits())));
    Optional<Ip> end =
        takeAddress(spec, "end")
            .or(() -> subnet.map(net -> new Ip(net.last().subtract(BigInteger.ONE), net.bits())));
    if (start.isPresent() != end.isPresent()) {
      throw spec.refuse(
          start.isEmpty() ? "start" : "end",
          "is missing: either set both start and end, or set subnet");
    }
    if (start.isEmpty()) {
      return;
    }
    if (start.get().bits() != end.get().bits()
        || start.get().value().compareTo(end.get().value()) > 0) {
      throw spec.refuse(
          subnet.isPresent() ? "subnet" : "end",
          "results in an empty range: end must not be lower than start, and must be in the same IP"
              + " family");
    }
    JsonNode addresses = spec.get("addresses");
    if (addresses != null && !addresses.isArray()) {
      throw spec.refuse("addresses", "must be a list", addresses, "");
    }
    spec.node().withArrayProperty("addresses").add(start.get() + "-" + end.get());
  }

  /** The subnet also gives the prefix, unless that is set. */
  private static Optional<IpRange> takeSubnet(Scope spec) {
    JsonNode value = Trees.take(spec.node(), "subnet");
    if (value == null) {
      return Optional.empty();
    }
    String text = value.asText();
    Optional<IpRange> subnet = IpRange.parse(text);
    if (subnet.isEmpty() || !text.contains("/")) {
      throw spec.refuse("subnet", "must be in CIDR notation", value, "");
    }
    dropIfUnset("prefix").up(spec);
    if (spec.get("prefix") == null) {
      spec.node().put("prefix", Integer.parseInt(text.substring(text.indexOf('/') + 1)));
    }
    return subnet;
  }

  private static Optional<Ip> takeAddress(Scope spec, String field) {
    return Optional.ofNullable(Trees.take(spec.node(), field))
        .map(value ->
            Ip.parse(value.asText())
                .orElseThrow(
                    () -> spec.refuse(field, "must be an IPv4 or IPv6 address", value, "")));
  }

  private static void clusterFromLabel(Scope claim) {
    claim.refuseIfPresent(
        "spec.clusterName", "; instead, use the label " + Groups.CLUSTER_NAME_LABEL);
    JsonNode label = claim.node().at("/metadata/labels").path(Groups.CLUSTER_NAME_LABEL);
    if (!label.asText("").isEmpty()) {
      claim.set("spec.clusterName", label);
    }
    if (takeEntry(claim, "metadata.annotations", LABEL_SET).equals("false")) {
      takeEntry(claim, "metadata.labels", Groups.CLUSTER_NAME_LABEL);
    }
  }

  private static void clusterToLabel(Scope claim) {
    JsonNode cluster = Trees.take(claim.node(), "spec.clusterName");
    if (cluster != null && !claim.node().at("/metadata/labels").has(Groups.CLUSTER_NAME_LABEL)) {
      claim.node().withObject("/metadata/labels").set(Groups.CLUSTER_NAME_LABEL, cluster);
      claim.node().withObject("/metadata/annotations").put(LABEL_SET, "false");
    }
  }

  /** Removes an entry, and its map if that becomes empty. Returns its text, empty for none. */
  private static String takeEntry(Scope object, String map, String key) {
    if (!(object.get(map) instanceof ObjectNode entries) || !entries.has(key)) {
      return "";
    }
    String text = entries.remove(key).asText();
    dropIfEmpty(map).up(object);
    return text;
  }
}
