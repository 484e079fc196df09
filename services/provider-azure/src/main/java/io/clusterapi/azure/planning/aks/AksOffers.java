package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureQuotas;
import io.clusterapi.azure.planning.Capability;
import io.clusterapi.azure.planning.Params;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.part.Account;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The questions of a check about the offers of Azure in a cluster's region. */
public record AksOffers(Account account, String location) {
  private static final String SERVICE = "Microsoft.ContainerService";

  /** A missing registration is no mistake, since the provider makes up for it. */
  Probe<?> registration(FieldRef login) {
    Question question =
        new Question(
            Subjects.REGISTRATION,
            login,
            "Run az provider register --namespace %s, or let the provider register it"
                .formatted(SERVICE));
    return Probe.of(
        question,
        account,
        new AksQueries.Read("/providers/" + SERVICE + "?api-version=2021-04-01"),
        found ->
            found.path("registrationState").asText().equalsIgnoreCase("Registered")
                ? question.passed("The subscription is registered for " + SERVICE)
                : question.unknown(
                    "The subscription is not registered for %s yet".formatted(SERVICE),
                    question.remedy()));
  }

  /**
   * @param plan the cluster's support plan
   */
  Probe<?> version(FieldRef field, String version, String plan) {
    Question question =
        new Question(
            Subjects.VERSION,
            field,
            "Choose a version listed by: az aks get-versions --location " + location);
    String wanted = version.replaceFirst("^v", "");
    String path =
        "/providers/%s/locations/%s/kubernetesVersions?api-version=%s"
            .formatted(SERVICE, location, ArmType.MANAGED_CLUSTER.apiVersion());
    return Probe.of(
        question,
        account,
        new AksQueries.Read(path),
        found ->
            readVersions(found, plan).contains(wanted)
                ? question.passed("AKS offers %s in %s".formatted(wanted, location))
                : question.failed(
                    "AKS does not offer %s in %s with the support plan %s"
                        .formatted(wanted, location, plan)));
  }

  /** The minor versions and patch releases that a region offers with a support plan. */
  public static List<String> readVersions(JsonNode answer, String plan) {
    return answer
        .path("values")
        .valueStream()
        .filter(minor ->
            minor
                .at("/capabilities/supportPlan")
                .valueStream()
                .anyMatch(one -> one.asText().equalsIgnoreCase(plan)))
        .flatMap(minor ->
            Stream.concat(
                Stream.of(minor.path("version").asText()),
                minor.path("patchVersions").propertyStream().map(Map.Entry::getKey)))
        .toList();
  }

  /** A probe for each zone of a pool. There is none if AKS chooses the size. */
  List<Probe<?>> sizes(AksCheck.Pool pool) {
    JsonNode spec = pool.resource().spec();
    String size = spec.path("vmSize").asText();
    if (size.isEmpty()) {
      return List.of();
    }
    List<String> zones =
        spec.path("availabilityZones").isEmpty()
            ? pool.group().failureDomains()
            : spec.path("availabilityZones").valueStream().map(JsonNode::asText).toList();
    Map<Capability, String> needs =
        spec.path("osDiskType").asText().equals("Ephemeral")
            ? Map.of(Capability.EPHEMERAL_DISK, pool.resource().field("spec.osDiskType"))
            : Map.of();
    Question question =
        new Question(Subjects.INSTANCE_TYPE, pool.field("spec.vmSize"), "Choose another size");
    return (zones.isEmpty() ? List.of("") : zones)
        .stream()
            .<Probe<?>>map(zone ->
                Probe.answered(
                    question,
                    account,
                    new AksQueries.UseSize(
                        new Params.Size(location, size, zone, needs, "The size")),
                    "Found the size " + size + (zone.isEmpty() ? "" : " in zone " + zone)))
            .toList();
  }

  Optional<Probe<?>> quota(List<AksCheck.Pool> pools) {
    return AzureQuotas.ofCpus(pools.stream().map(AksOffers::launches).toList(), account, location);
  }

  /** A new pool begins within its autoscaler's limits. */
  private static AzureQuotas.Launches launches(AksCheck.Pool pool) {
    JsonNode spec = pool.resource().spec();
    int machines = pool.group().newMachines();
    if (pool.state().isEmpty() && AgentPool.hasAutoscaler(spec)) {
      machines =
          Math.max(
              spec.path("minCount").asInt(),
              Math.min(spec.path("maxCount").asInt(machines), spec.path("count").asInt(machines)));
    }
    return new AzureQuotas.Launches(
        pool.group().replicasField(),
        machines,
        spec.path("vmSize").asText(),
        spec.path("scaleSetPriority").asText().equals("Spot"),
        spec.has("capacityReservationGroupReference"));
  }
}
