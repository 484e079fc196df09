package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.model.check.Diagnosis;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.VSphereFailures;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.cloud.client.XmlNode;
import io.clusterapi.vsphere.cloud.inventory.FoundPaths;
import io.clusterapi.vsphere.cloud.inventory.Inventory;
import io.clusterapi.vsphere.cloud.inventory.Placement;
import io.clusterapi.vsphere.planning.Params;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Storage policies, from vCenter's second SOAP service. */
public final class StoragePolicies {
  private static final ManagedObject SERVICE =
      new ManagedObject("PbmServiceInstance", "ServiceInstance");
  private static final String PROFILES = "profileManager";
  private static final String MAINTENANCE = "summary.maintenanceMode";
  private static final String SOLVER = "placementSolver";

  private final VSphereCalls calls;
  private final FoundPaths<ManagedObject> known;

  public StoragePolicies(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.known = new FoundPaths<>(clock);
  }

  /** The identifier of the storage policy with this name. */
  public Uni<String> id(Account account, String name) {
    Optional<ManagedObject> before = known.at(account, "policy " + name);
    if (before.isPresent()) {
      return Uni.createFrom().item(before.get().id());
    }
    return service(account, PROFILES)
        .flatMap(profiles ->
            calls
                .policyCall(
                    account,
                    "PbmQueryProfile",
                    profiles,
                    new Xml()
                        .open("resourceType")
                        .text("resourceType", "STORAGE")
                        .close("resourceType"))
                .flatMap(ids -> named(account, profiles, ids.all("returnval"), name)))
        .invoke(id -> known.put(account, "policy " + name, new ManagedObject("PbmProfileId", id)));
  }

  private Uni<String> named(
      Account account, ManagedObject profiles, List<XmlNode> ids, String name) {
    if (ids.isEmpty()) {
      throw missing(name, List.of());
    }
    Xml wanted = new Xml();
    ids.forEach(
        id -> wanted.open("profileIds").text("uniqueId", id.at("uniqueId")).close("profileIds"));
    return calls
        .policyCall(account, "PbmRetrieveContent", profiles, wanted)
        .map(found ->
            found.all("returnval").stream()
                .filter(profile -> profile.at("name").equals(name))
                .map(profile -> profile.at("profileId.uniqueId"))
                .findFirst()
                .orElseThrow(() -> missing(name, found.all("returnval"))));
  }

  private static RuntimeException missing(String name, List<XmlNode> all) {
    return CloudException.of(
        Category.NOT_YET,
        Diagnosis.at(
                "spec.storagePolicyName",
                "storage policy %s does not exist; vCenter has the policies %s"
                    .formatted(name, all.stream().map(profile -> profile.at("name")).toList()))
            .fixInTemplate("specify one of them", ", or create it"));
  }

  /**
   * Chooses the datastore of a clone with a storage policy: the declared one if it complies, else a
   * compliant one of the compute cluster. Each try chooses the same one.
   */
  Uni<Placement> placed(
      Account account, Params.Machine machine, Placement placement, Inventory inventory) {
    String name = machine.placement().storagePolicy();
    if (name == null) {
      return Uni.createFrom().item(placement);
    }
    return id(account, name)
        .flatMap(id ->
            hubs(account, placement, inventory)
                .flatMap(hubs -> fitting(account, id, hubs))
                .map(fitting -> placement.stored(chosen(machine, name, placement, fitting), id)));
  }

  private Uni<List<ManagedObject>> hubs(Account account, Placement placement, Inventory inventory) {
    return placement.datastore().isPresent()
        ? Uni.createFrom().item(List.of(placement.datastore().get()))
        : inventory
            .owner(account, placement.pool())
            .flatMap(owner ->
                calls.properties(account, List.of(owner.orElseThrow()), List.of("datastore")))
            .map(found ->
                found.getFirst().list("datastore").stream().map(XmlNode::reference).toList())
            .flatMap(all -> calls.properties(account, all, List.of(MAINTENANCE)))
            .map(all ->
                all.stream()
                    .filter(one -> Set.of("", "normal").contains(one.text(MAINTENANCE)))
                    .map(Properties::object)
                    .toList());
  }

  private Uni<List<ManagedObject>> fitting(Account account, String id, List<ManagedObject> hubs) {
    Xml question = new Xml();
    for (ManagedObject hub : hubs) {
      question
          .open("hubsToSearch")
          .text("hubType", hub.type())
          .text("hubId", hub.id())
          .close("hubsToSearch");
    }
    question
        .open("placementSubjectRequirement", "PbmPlacementCapabilityProfileRequirement")
        .open("profileId")
        .text("uniqueId", id)
        .close("profileId")
        .close("placementSubjectRequirement");
    return service(account, SOLVER)
        .flatMap(solver -> calls.policyCall(account, "PbmCheckRequirements", solver, question))
        .map(answer ->
            answer.all("returnval").stream()
                .filter(result -> result.child("error").isEmpty())
                .map(result -> new ManagedObject(result.at("hub.hubType"), result.at("hub.hubId")))
                .filter(hubs::contains)
                .sorted(Comparator.comparing(ManagedObject::id))
                .toList());
  }

  private static ManagedObject chosen(
      Params.Machine machine, String policy, Placement placement, List<ManagedObject> fitting) {
    if (fitting.isEmpty()) {
      boolean named = placement.datastore().isPresent();
      throw VSphereFailures.exception(
          named ? Category.INVALID : Category.NOT_YET,
          named
              ? ("spec.datastore: %s is not compatible with storage policy %s: choose a compatible"
                      + " datastore, or leave spec.datastore out, in a new template")
                  .formatted(machine.placement().datastore(), policy)
              : ("spec.storagePolicyName: no datastore of the compute cluster is compatible with"
                      + " %s, or all compatible ones are in maintenance mode: choose another"
                      + " policy in a new template, or add a datastore")
                  .formatted(policy));
    }
    return fitting.get(Math.floorMod(machine.instanceUuid().hashCode(), fitting.size()));
  }

  /** Applies the policy to all disks of a virtual machine that do not have it. */
  Uni<Void> apply(Account account, VirtualMachine machine, String name) {
    return id(account, name)
        .flatMap(id ->
            without(account, machine, id)
                .flatMap(disks ->
                    disks.isEmpty()
                        ? Uni.createFrom().voidItem()
                        : calls.task(
                            account,
                            VSphereCalls.WRITE,
                            "ReconfigVM_Task",
                            machine.object(),
                            change(disks, id),
                            machine.object().id())));
  }

  private Uni<List<XmlNode>> without(Account account, VirtualMachine machine, String id) {
    Map<String, XmlNode> disks = new HashMap<>();
    Xml question = new Xml();
    for (XmlNode disk : machine.disks()) {
      String key = machine.object().id() + ":" + disk.at("key");
      disks.put(key, disk);
      question
          .open("entities")
          .text("objectType", "virtualDiskId")
          .text("key", key)
          .close("entities");
    }
    return service(account, PROFILES)
        .flatMap(
            profiles -> calls.policyCall(account, "PbmQueryAssociatedProfiles", profiles, question))
        .map(answer -> {
          answer.all("returnval").stream()
              .filter(result ->
                  result.all("profileId").stream().anyMatch(one -> one.at("uniqueId").equals(id)))
              .forEach(result -> disks.remove(result.at("object.key")));
          return List.copyOf(disks.values());
        });
  }

  private static Xml change(List<XmlNode> disks, String id) {
    Xml spec = new Xml().open("spec");
    disks.forEach(disk -> DeviceEdits.store(spec, disk, id));
    return spec.close("spec");
  }

  private Uni<ManagedObject> service(Account account, String which) {
    Optional<ManagedObject> before = known.at(account, which);
    if (before.isPresent()) {
      return Uni.createFrom().item(before.get());
    }
    return calls
        .policyCall(account, "PbmRetrieveServiceContent", SERVICE, new Xml())
        .map(answer -> answer.child("returnval").orElseThrow())
        .map(content -> content.child(which).orElseThrow().reference())
        .invoke(found -> known.put(account, which, found));
  }
}
