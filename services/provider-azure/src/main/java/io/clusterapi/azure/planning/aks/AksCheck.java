package io.clusterapi.azure.planning.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureRights;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.MachineGroup;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.model.infrastructure.azure.embedded.ResourceReference;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Inquiry;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.part.Account;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The questions of a check of an AKS cluster.
 *
 * @param version of the control plane; null leaves it to AKS
 * @param strays the findings about references that lead to no object of the control plane's family
 */
public record AksCheck(
    CheckedObject infrastructure,
    CheckedObject plane,
    String version,
    List<Pool> pools,
    List<Finding> strays)
    implements Inquiry {
  private static final String CORRECT = "Correct the object";

  /**
   * @param state empty for a new pool
   */
  public record Pool(
      MachineGroup group,
      EmbeddedResource resource,
      PoolInstancesDesired request,
      Optional<AgentPoolState> state) {
    FieldRef field(String inside) {
      return at(resource.field(inside));
    }

    private FieldRef at(String path) {
      return new FieldRef(group.infrastructureKind(), group.infrastructureName(), path);
    }
  }

  @Override
  public List<Probe<Account>> logins() {
    boolean shared = infrastructure.declaration().login().equals(plane.declaration().login());
    return (shared ? Stream.of(plane) : Stream.of(plane, infrastructure))
        .flatMap(object -> object.login().stream())
        .toList();
  }

  @Override
  public List<Probe<?>> probes(
      Map<Account, Account> accounts, CheckRules.NeededRights needed, Consumer<Finding> findings) {
    AksCheck known =
        new AksCheck(
            infrastructure.loggedIn(accounts), plane.loggedIn(accounts), version, pools, strays);
    List<Finding> mistakes = strays.isEmpty() ? known.findMistakes() : strays;
    mistakes.forEach(findings);
    if (!mistakes.isEmpty()) {
      return List.of();
    }
    return Stream.of(known.probeRights(needed, findings), known.probeNames(), known.probeOffers())
        .flatMap(List::stream)
        .toList();
  }

  private References referencesOf(CheckedObject object) {
    return new References(
        object.declaration(),
        Optional.of((object.equals(plane) ? infrastructure : plane).declaration()));
  }

  private AksCluster cluster() {
    return new AksCluster(plane.declaration(), referencesOf(plane));
  }

  private EmbeddedResource managed() {
    return plane.declaration().resources().stream()
        .filter(one -> one.kind() == EmbeddedKind.MANAGED_CLUSTER)
        .findFirst()
        .orElseThrow();
  }

  /** The API cannot find these mistakes, since they span objects. */
  private List<Finding> findMistakes() {
    for (CheckedObject object : List.of(infrastructure, plane)) {
      for (EmbeddedResource resource : object.declaration().resources()) {
        try {
          referencesOf(object).id(resource);
        } catch (References.Unresolved unknown) {
          return List.of(
              object
                  .field(resource.field("spec.owner"))
                  .failed(Subjects.MANIFEST, unknown.getMessage(), CORRECT));
        }
      }
    }
    List<Finding> all = new ArrayList<>();
    for (Pool pool : pools) {
      new AgentPoolPart(pool.resource(), cluster(), pool.request(), "")
          .findMistake(Optional.empty())
          .ifPresent(mistake ->
              all.add(
                  pool.at(pool.resource().field()).failed(Subjects.MANIFEST, mistake, CORRECT)));
    }
    if (cluster().id().isEmpty()
        && pools.stream().noneMatch(pool -> AgentPool.isSystem(pool.resource().spec()))) {
      all.add(
          plane
              .field("")
              .failed(
                  Subjects.MANIFEST,
                  "AKS needs a pool of mode System, and the manifests have none",
                  "Add a System pool and its MachinePool"));
    }
    return Collections.unmodifiableList(all);
  }

  private Stream<String> declaredIds() {
    return Stream.of(infrastructure, plane)
        .flatMap(object -> object.declaration().resources().stream().map(referencesOf(object)::id))
        .map(ArmType::key);
  }

  /** The owners and subnets that entries name by their IDs. */
  private Map<FieldRef, ResourceReference> linksById() {
    Map<FieldRef, ResourceReference> all = new LinkedHashMap<>();
    for (CheckedObject object : List.of(infrastructure, plane)) {
      object
          .declaration()
          .resources()
          .forEach(resource ->
              resource.owner().ifPresent(owner -> all.put(object.field(owner.field()), owner)));
    }
    pools.forEach(
        pool -> pool.resource().references().forEach(link -> all.put(pool.at(link.field()), link)));
    all.values().removeIf(link -> !link.byId() || link.kind().isEmpty());
    return all;
  }

  private List<Probe<?>> probeNames() {
    List<Probe<?>> probes = new ArrayList<>();
    for (CheckedObject object : List.of(infrastructure, plane)) {
      object
          .declaration()
          .resources()
          .forEach(
              resource -> object.probeName(resource, referencesOf(object)).ifPresent(probes::add));
    }
    List<String> declared = declaredIds().toList();
    linksById()
        .forEach((field, link) -> {
          if (!declared.contains(ArmType.key(link.armId()))) {
            CheckedObject reader =
                field.kind().equals(infrastructure.kind()) ? infrastructure : plane;
            probes.add(
                reader.probeExistence(
                    field, AksParams.armType(link.kind().orElseThrow()), link.armId()));
          }
        });
    return probes;
  }

  private List<Probe<?>> probeRights(CheckRules.NeededRights needed, Consumer<Finding> findings) {
    String id = referencesOf(plane).id(managed());
    List<String> networkGroups =
        Stream.concat(
                declaredIds(), linksById().values().stream().map(link -> ArmType.key(link.armId())))
            .filter(other -> other.contains("/microsoft.network/"))
            .map(AksCheck::groupOf)
            .distinct()
            .toList();
    List<Probe<?>> probes = new ArrayList<>();
    if (logins().size() == 1) {
      probes.addAll(
          AzureRights.probes(
              plane.loginField(), cluster().account(), groupOf(id), networkGroups, needed));
    } else {
      findings.accept(
          infrastructure
              .loginField()
              .unknown(
                  Subjects.RIGHTS,
                  "Not checked, because the infrastructure cluster and the control plane use"
                      + " different credential Secrets",
                  "Compare the Azure roles of both identities with the output of: clusterctl generate policy -f FILE"));
    }
    if (managed().spec().path("disableLocalAccounts").asBoolean()) {
      probes.add(probeAdministrator(id, needed));
    }
    return probes;
  }

  /** A role makes an administrator, and so does a group, whose members the check cannot read. */
  private Probe<?> probeAdministrator(String id, CheckRules.NeededRights needed) {
    JsonNode entra = managed().spec().path("aadProfile");
    FieldRef field = plane.field(managed().field("spec.disableLocalAccounts"));
    Probe<List<ObjectNode>> byRole =
        AzureRights.ofData(field, cluster().account(), groupOf(id), id, needed);
    return Probe.of(
        byRole.question(),
        byRole.account(),
        byRole.query(),
        permissions -> {
          Finding found =
              entra.path("enableAzureRBAC").asBoolean()
                  ? byRole.judge().apply(permissions).getFirst()
                  : field.failed(
                      Subjects.RIGHTS,
                      "The cluster has neither local accounts nor Azure RBAC enabled",
                      "Set enableAzureRBAC or adminGroupObjectIDs in aadProfile");
          return found.result() == Finding.Result.PASSED
                  || entra.path("adminGroupObjectIDs").isEmpty()
              ? found
              : field.unknown(
                  Subjects.RIGHTS,
                  found.found(),
                  "Check that the identity is a member of a group listed in aadProfile.adminGroupObjectIDs");
        });
  }

  private static String groupOf(String id) {
    return id.split("/")[4];
  }

  private List<Probe<?>> probeOffers() {
    JsonNode spec = managed().spec();
    AksOffers offers = new AksOffers(cluster().account(), spec.path("location").asText());
    String plan = spec.path("supportPlan").asText("KubernetesOfficial");
    List<Probe<?>> probes = new ArrayList<>(List.of(offers.registration(plane.loginField())));
    if (isSent(version, cluster().version())) {
      probes.add(offers.version(plane.field("spec.version"), version, plan));
    }
    for (Pool pool : pools) {
      if (isSent(pool.group().version(), pool.state().map(AgentPoolState::version))) {
        probes.add(offers.version(pool.group().versionField(), pool.group().version(), plan));
      }
      probes.addAll(offers.sizes(pool));
    }
    offers.quota(pools).ifPresent(probes::add);
    return probes;
  }

  /** A version that runs already need not be on offer. */
  private static boolean isSent(String wanted, Optional<String> running) {
    return wanted != null
        && !wanted.isEmpty()
        && running.map(found -> UpgradePath.isBehind(found, wanted)).orElse(true);
  }
}
