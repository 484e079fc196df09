package io.clusterapi.azure.lifecycle;

import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.CloudConfig;
import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.azure.planning.Place;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.AzureClusterStatus;
import io.clusterapi.model.infrastructure.azure.LongRunningOperation;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions;
import io.clusterapi.provider.lifecycle.V1Beta1Conditions.Severity;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the state of the parts into the fields that upstream has for it. */
final class ClusterReporting {
  /** Condition types by the kind of part they describe. */
  private static final Map<ArmType, String> CONDITIONS =
      Map.ofEntries(
          Map.entry(ArmType.GROUP, AzureConditions.GROUP),
          Map.entry(ArmType.NETWORK, AzureConditions.VNET),
          Map.entry(ArmType.SECURITY_GROUP, AzureConditions.SECURITY_GROUPS),
          Map.entry(ArmType.ROUTE_TABLE, AzureConditions.ROUTE_TABLES),
          Map.entry(ArmType.PUBLIC_ADDRESS, AzureConditions.PUBLIC_ADDRESSES),
          Map.entry(ArmType.NAT_GATEWAY, AzureConditions.NAT_GATEWAYS),
          Map.entry(ArmType.SUBNET, AzureConditions.SUBNETS),
          Map.entry(ArmType.LOAD_BALANCER, AzureConditions.LOAD_BALANCERS),
          Map.entry(ArmType.PEERING, AzureConditions.PEERINGS),
          Map.entry(ArmType.DNS_ZONE, AzureConditions.DNS_ZONE),
          Map.entry(ArmType.DNS_LINK, AzureConditions.DNS_LINKS),
          Map.entry(ArmType.DNS_RECORD, AzureConditions.DNS_RECORD),
          Map.entry(ArmType.BASTION, AzureConditions.BASTION));

  private final AzureCluster object;
  private final AzureClusterStatus status;
  private final Parts parts;
  private final Instant now;

  ClusterReporting(AzureCluster object, Parts parts, Instant now) {
    this.object = object;
    this.parts = parts;
    this.now = now;
    if (object.getStatus() == null) {
      object.setStatus(new AzureClusterStatus());
      object.getStatus().ready = false;
    }
    this.status = object.getStatus();
  }

  void report(String cluster, int apiPort) {
    identifiers();
    OpenRanges.fill(object.getSpec(), parts);
    failureDomains();
    status.longRunningOperationStates = operations(parts);
    V1Beta1Conditions conditions = new V1Beta1Conditions(status.conditions, now);
    boolean all = true;
    for (Map.Entry<ArmType, String> entry : new TreeMap<>(CONDITIONS).entrySet()) {
      all &= condition(conditions, entry.getKey(), entry.getValue());
    }
    boolean built = all && parts.ready(PartKeys.KEY_API_BALANCER).isPresent();
    // A machine gets its zone or its availability set for good, so the zones must be known first.
    Optional<PartState> awaitedZones = parts.part(PartKeys.KEY_ZONES).filter(part -> !part.ready());
    boolean complete = built && awaitedZones.isEmpty();
    if (complete && !Boolean.TRUE.equals(status.ready)) {
      endpoint(cluster, apiPort);
      status.ready = true;
    }
    Optional<PartState> withoutPassword =
        parts
            .ofKind(PartKeys.CONFIG)
            .filter(part -> CloudConfig.PASSWORD_NOT_LENT.equals(part.reason()))
            .findFirst();
    if (withoutPassword.isPresent()) {
      conditions.isFalse(
          AzureConditions.NETWORK,
          Severity.Warning,
          Identities.NOT_ALLOWED,
          withoutPassword.get().message());
    } else if (complete) {
      conditions.isTrue(AzureConditions.NETWORK);
    } else if (parts.ready(PartKeys.KEY_NETWORK).isPresent()
        && awaitedZones.map(PartState::message).isPresent()) {
      conditions.isFalse(
          AzureConditions.NETWORK,
          Severity.Warning,
          AzureConditions.FAILED,
          PartKeys.KEY_ZONES + ": " + awaitedZones.get().message());
    } else {
      conditions.isFalse(
          AzureConditions.NETWORK,
          Severity.Info,
          Boolean.TRUE.equals(status.ready) ? AzureConditions.UPDATING : AzureConditions.CREATING,
          "");
    }
    status.conditions = conditions.summarize(AzureConditions.OF_CLUSTERS).list();
  }

  /** True when there is at least one part of the type and all are ready, or none is wanted. */
  private boolean condition(V1Beta1Conditions conditions, ArmType type, String condition) {
    List<PartState> states = parts.ofKind(type.part()).toList();
    if (states.isEmpty()) {
      conditions.remove(condition);
      return true;
    }
    Optional<PartState> broken =
        states.stream().filter(part -> part.message() != null && part.reason() != null).findFirst();
    if (broken.isPresent() && !broken.get().ready()) {
      boolean lost =
          broken.get().phase() == PartPhase.FAILED || broken.get().phase() == PartPhase.ABSENT;
      conditions.isFalse(
          condition,
          lost ? Severity.Error : Severity.Warning,
          AzureConditions.FAILED,
          broken.get().key()
              + ": "
              + broken.get().message()
              + OpenRanges.remedy(object.getSpec(), broken.get()));
      conditions.addCause(condition, ConditionCause.Code.CloudResourceFailed, broken.get().key());
      return false;
    }
    long ready = states.stream().filter(PartState::ready).count();
    if (ready == states.size()) {
      conditions.isTrue(condition);
      return true;
    }
    conditions.isFalse(
        condition,
        Severity.Info,
        AzureConditions.CREATING,
        "%d of %d ready".formatted(ready, states.size()));
    return false;
  }

  private void identifiers() {
    var network = object.getSpec().networkSpec;
    parts
        .ready(PartKeys.KEY_NETWORK)
        .filter(_ -> network.vnet != null)
        .ifPresent(part -> network.vnet.id = identifier(network.vnet.id, part));
    parts
        .ready(PartKeys.KEY_API_BALANCER)
        .ifPresent(part -> network.apiServerLB.id = identifier(network.apiServerLB.id, part));
    for (SubnetSpec subnet : network.subnets) {
      parts
          .ready(PartKeys.subnet(subnet.name))
          .ifPresent(part -> subnet.id = identifier(subnet.id, part));
      if (subnet.securityGroup != null && subnet.securityGroup.name != null) {
        parts
            .ready(PartKeys.securityGroup(subnet.securityGroup.name))
            .ifPresent(part -> subnet.securityGroup.id = identifier(subnet.securityGroup.id, part));
      }
      if (subnet.routeTable != null && subnet.routeTable.name != null) {
        parts
            .ready(PartKeys.routeTable(subnet.routeTable.name))
            .ifPresent(part -> subnet.routeTable.id = identifier(subnet.routeTable.id, part));
      }
      if (subnet.natGateway != null && subnet.natGateway.name != null) {
        parts
            .ready(PartKeys.nat(subnet.natGateway.name))
            .ifPresent(part -> subnet.natGateway.id = identifier(subnet.natGateway.id, part));
      }
    }
  }

  /** A stored value may be the user's, so it stays. */
  private static String identifier(String stored, PartState part) {
    return stored == null || stored.isEmpty() ? part.id() : stored;
  }

  private void failureDomains() {
    Optional<PartState> zones = parts.ready(PartKeys.KEY_ZONES);
    // The zones are those of the region; an edge zone has none.
    if (zones.isEmpty()
        || zones.get().attribute("zones").isEmpty()
        || new Place(object).isInEdgeZone()) {
      return;
    }
    Map<String, AzureClusterSpec.FailureDomainSpec> domains = new TreeMap<>();
    for (String zone : zones.get().attribute("zones").split(",")) {
      AzureClusterSpec.FailureDomainSpec domain = new AzureClusterSpec.FailureDomainSpec();
      domain.controlPlane = new Place(object).takesControlPlane(zone);
      domains.put(zone, domain);
    }
    status.failureDomains = domains;
  }

  private void endpoint(String cluster, int apiPort) {
    AzureClusterSpec spec = object.getSpec();
    if (spec.controlPlaneEndpoint == null) {
      spec.controlPlaneEndpoint = new AzureClusterSpec.ControlPlaneEndpoint();
    }
    if (spec.controlPlaneEndpoint.host == null || spec.controlPlaneEndpoint.host.isEmpty()) {
      Place place = new Place(object);
      spec.controlPlaneEndpoint.host =
          place.isPrivate() ? place.privateHost(cluster) : publicHost();
    }
    if (spec.controlPlaneEndpoint.port == null || spec.controlPlaneEndpoint.port == 0) {
      spec.controlPlaneEndpoint.port = apiPort;
    }
  }

  private String publicHost() {
    PartState address = parts.ready(PartKeys.KEY_API_ADDRESS).orElseThrow();
    String fqdn = address.attribute("fqdn");
    return fqdn.isEmpty() ? address.attribute("address") : fqdn;
  }

  /** The operations of Azure in progress; null for none. */
  static List<LongRunningOperation> operations(Parts parts) {
    List<LongRunningOperation> all = new ArrayList<>();
    for (PartState part : parts.parts().values()) {
      String address = part.attribute("operation");
      if (part.phase() != PartPhase.PENDING || address.isEmpty() || part.id() == null) {
        continue;
      }
      String[] id = part.id().split("/");
      LongRunningOperation one = new LongRunningOperation();
      one.type = "PUT";
      one.resourceGroup = id.length > 4 ? id[4] : "";
      one.serviceName = part.kind().replaceFirst("^azure/", "");
      one.name = id[id.length - 1];
      one.data = address;
      all.add(one);
    }
    return all.isEmpty() ? null : all;
  }

  void refused(String condition, String reason, String message) {
    status.conditions =
        new V1Beta1Conditions(status.conditions, now)
            .isFalse(condition, Severity.Error, reason, message)
            .summarize(AzureConditions.OF_CLUSTERS)
            .list();
  }

  void removing(String waitingFor, boolean refused) {
    status.conditions =
        new V1Beta1Conditions(status.conditions, now)
            .isFalse(
                V1Beta1Conditions.READY,
                refused ? Severity.Warning : Severity.Info,
                refused ? AzureConditions.DELETION_FAILED : AzureConditions.DELETING,
                waitingFor)
            .list();
  }
}
