package io.clusterapi.bridge.planning;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.FailureDomain;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/** The contract of a Cluster's {@code infrastructureRef}. */
public final class InfraClusterRole implements Role {
  @Override
  public List<Topic> topics() {
    return List.of(Topics.INFRACLUSTER_OBSERVED);
  }

  @Override
  public List<Claim> claims(ClusterDesired cluster, ClusterSnapshot snapshot) {
    return Claims.ofCluster(
        cluster,
        snapshot,
        cluster.getInfrastructureRef(),
        DeletionStage.INFRASTRUCTURE,
        ClusterObserved::getInfrastructureProvisioned);
  }

  @Override
  public List<SpecificRecord> report(
      Claim claim, HostObject object, Meta meta, List<Condition> conditions) {
    return List.of(
        InfraClusterObserved.newBuilder()
            .setMeta(meta)
            .setProvider(PROVIDER)
            .setProvisioned(object.isInitialized("provisioned"))
            .setControlPlaneEndpoint(object.endpoint())
            .setFailureDomains(readDomains(object.tree().at("/status/failureDomains")))
            .setConditions(conditions)
            .build());
  }

  /** Contract v1beta1 has a map by name, and v1beta2 has a list. */
  private static List<FailureDomain> readDomains(JsonNode domains) {
    Stream<FailureDomain> all =
        domains.isArray()
            ? HostObject.items(domains)
                .map(domain -> readDomain(HostObject.text(domain.path("name")), domain))
            : HostObject.fields(domains).map(field -> readDomain(field.getKey(), field.getValue()));
    return all.sorted(Comparator.comparing(FailureDomain::getName)).toList();
  }

  private static FailureDomain readDomain(String name, JsonNode domain) {
    return new FailureDomain(
        name, domain.path("controlPlane").asBoolean(), HostObject.texts(domain.path("attributes")));
  }
}
