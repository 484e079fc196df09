package io.clusterapi.vsphere.cloud;

import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.provider.check.CloudReader;
import io.clusterapi.provider.check.OptionalRead;
import io.clusterapi.provider.check.ResourceSearch;
import io.clusterapi.provider.check.planning.Alternatives;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.inventory.Finder;
import io.clusterapi.vsphere.cloud.inventory.Inventory;
import io.clusterapi.vsphere.cloud.inventory.InventoryKind;
import io.clusterapi.vsphere.cloud.inventory.ZoneDriver;
import io.clusterapi.vsphere.cloud.machine.StoragePolicies;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.VSphereCheck;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Answers the questions of one check. */
public final class VSphereReader implements CloudReader {
  private static final String IS_TEMPLATE = "config.template";
  private static final String CLONE = "VirtualMachine.Provisioning.Clone";
  private static final String DEPLOY = "VirtualMachine.Provisioning.DeployTemplate";
  private static final String CREATE = "VirtualMachine.Inventory.CreateFromExisting";

  private final VSphereCalls calls;
  private final Map<List<Object>, Uni<ManagedObject>> resolved = new ConcurrentHashMap<>();
  private final SteadyClock clock = new SteadyClock(Clock.systemUTC());
  private final Inventory inventory;

  /**
   * @param calls of this check alone
   */
  public VSphereReader(VSphereCalls calls) {
    this.calls = calls;
    this.inventory = new Inventory(calls, clock);
  }

  @Override
  public List<PartDriver> drivers() {
    return List.of(new ZoneDriver(calls, clock));
  }

  @Override
  public List<ResourceSearch> searches(Account account, String cluster) {
    return List.of(
        ResourceSearch.ofHosts(
            "virtual machines",
            new VSphereHostInventory(calls, Clock.systemUTC()),
            account,
            cluster));
  }

  @Override
  public Uni<?> read(Account account, Query<?> query) {
    if (query instanceof VSphereCheck.Resolve wanted) {
      return resolve(account, wanted).replaceWith(true);
    }
    if (query instanceof VSphereCheck.LackingIfShared wanted) {
      return calls
          .user(account)
          .flatMap(user ->
              wanted.addon().is(user)
                  ? read(account, wanted.lacking())
                  : Uni.createFrom().item(Optional.empty()));
    }
    if (query instanceof VSphereCheck.Lacking wanted) {
      // The question for the object itself reports why it was not found.
      return resolve(account, wanted.object())
          .onFailure()
          .recoverWithNull()
          .onItem()
          .ifNotNull()
          .transformToUni(object -> lacking(account, object, wanted))
          .map(Optional::ofNullable);
    }
    return query instanceof VSphereCheck.StoragePolicy policy
        ? new StoragePolicies(calls, clock).id(account, policy.name())
        : calls.about(account).replaceWith(true);
  }

  private Uni<List<String>> lacking(
      Account account, ManagedObject object, VSphereCheck.Lacking wanted) {
    VSphereCheck.Item item = wanted.object().item();
    return calls
        .lacking(account, object, wanted.privileges())
        .flatMap(lacking -> {
          if (!lacking.isEmpty() && item == VSphereCheck.Item.TEMPLATE) {
            return withoutNeedless(account, object, lacking);
          }
          return !lacking.isEmpty() && item == VSphereCheck.Item.FOLDER
              ? withoutInherited(account, wanted.object().placement(), lacking)
              : Uni.createFrom().item(lacking);
        });
  }

  /** A source that is marked as a template needs one privilege, any other source the other. */
  private Uni<List<String>> withoutNeedless(
      Account account, ManagedObject source, List<String> lacking) {
    return calls
        .properties(account, List.of(source), List.of(IS_TEMPLATE))
        .map(found -> found.getFirst().text(IS_TEMPLATE).equals("true") ? CLONE : DEPLOY)
        .map(needless -> lacking.stream().filter(one -> !one.equals(needless)).toList());
  }

  /**
   * A machine inherits privileges from its resource pool too. Its creation asks only the folder.
   */
  private Uni<List<String>> withoutInherited(
      Account account, Params.Placement at, List<String> lacking) {
    return resolve(
            account,
            new VSphereCheck.Resolve(VSphereCheck.Item.RESOURCE_POOL, at.resourcePool(), at, null))
        .flatMap(pool -> calls.lacking(account, pool, lacking))
        .map(onPool ->
            lacking.stream().filter(one -> one.equals(CREATE) || onPool.contains(one)).toList());
  }

  /** All questions about an object get the same answer. */
  private Uni<ManagedObject> resolve(Account account, VSphereCheck.Resolve wanted) {
    return resolved.computeIfAbsent(
        List.of(account, wanted),
        _ ->
            inventory
                .datacenter(account, wanted.placement().datacenter())
                .flatMap(center -> resolve(account, center, wanted))
                .plug(SharedAnswer::of));
  }

  private Uni<ManagedObject> resolve(Account account, String center, VSphereCheck.Resolve wanted) {
    return switch (wanted.item()) {
      case TEMPLATE ->
          inventory
              .template(account, center, wanted.source())
              .onFailure(failure ->
                  failure instanceof CloudException cloud
                      && cloud.failure().category() == Category.NOT_YET
                      && cloud.failure().code().isEmpty())
              .recoverWithUni(failure ->
                  failWithTemplates(account, center, wanted.name(), (CloudException) failure))
              .invoke(template -> Inventory.snapshot(template, wanted.source()))
              .map(Properties::object);
      case VCENTER -> Uni.createFrom().item(Finder.ROOT);
      case FOLDER -> inventory.folder(account, center, wanted.name());
      case COMPUTE_CLUSTER -> inventory.computeCluster(account, wanted.placement());
      case RESOURCE_POOL -> inventory.pool(account, center, wanted.placement());
      case DATASTORE ->
          inventory.object(
              account, InventoryKind.DATASTORE, center, wanted.name(), "spec.datastore");
      case NETWORK ->
          inventory.object(
              account,
              InventoryKind.NETWORK,
              center,
              wanted.name(),
              "spec.network.devices[].networkName");
    };
  }

  private Uni<Properties> failWithTemplates(
      Account account, String center, String name, CloudException missing) {
    return OptionalRead.orElse(inventory.similarTemplates(account, center, name), List.<String>of())
        .map(names ->
            missing
                .failure()
                .diagnosis()
                .suggest(
                    Alternatives.describe(". The datacenter has the templates ", names.stream())))
        .flatMap(
            diagnosis -> Uni.createFrom().failure(CloudException.of(Category.NOT_YET, diagnosis)));
  }

  @Override
  public void close() {
    calls.close();
  }
}
