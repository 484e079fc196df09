package io.clusterapi.vsphere.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.model.check.FieldRef;
import io.clusterapi.model.check.Finding;
import io.clusterapi.model.check.Subjects;
import io.clusterapi.model.infrastructure.vsphere.VSphereDeploymentZone;
import io.clusterapi.model.infrastructure.vsphere.descriptor.AddonAccount;
import io.clusterapi.provider.check.planning.CheckRules;
import io.clusterapi.provider.check.planning.Complaints;
import io.clusterapi.provider.check.planning.Lookup;
import io.clusterapi.provider.check.planning.Probe;
import io.clusterapi.provider.check.planning.Query;
import io.clusterapi.provider.check.planning.Question;
import io.clusterapi.provider.check.planning.Site;
import io.clusterapi.provider.check.planning.Sketch;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The questions of a check on vSphere. */
public final class VSphereCheck implements CheckRules {
  /** The objects that a clone or a volume needs. */
  public enum Item {
    VCENTER(Subjects.RIGHTS, "(Cns|StorageProfile)\\..*"),
    TEMPLATE(Subjects.TEMPLATE, "VirtualMachine\\.Provisioning\\..*"),
    FOLDER(Subjects.PLACEMENT, "(VirtualMachine\\.(Config|Interact|Inventory)|VApp)\\..*"),
    RESOURCE_POOL(Subjects.PLACEMENT, "Resource\\..*"),
    COMPUTE_CLUSTER(Subjects.PLACEMENT, "Host\\..*"),
    DATASTORE(Subjects.DATASTORE, "Datastore\\..*"),
    NETWORK(Subjects.NETWORK, "Network\\..*");

    private final String subject;

    /** Matches the privileges that vCenter wants on such an object. */
    private final String privileges;

    Item(String subject, String privileges) {
      this.subject = subject;
      this.privileges = privileges;
    }

    private List<String> select(Set<String> all) {
      return all.stream().filter(one -> one.matches(privileges)).toList();
    }
  }

  public record Login() implements Query<Boolean> {}

  /**
   * Fails if a name does not lead to one object.
   *
   * @param source null unless the item is the template
   */
  public record Resolve(Item item, String name, Params.Placement placement, Params.Source source)
      implements Query<Boolean> {
    String describe() {
      if (item == Item.VCENTER) {
        return "the vCenter itself";
      }
      String kind = item.name().toLowerCase(Locale.ROOT).replace('_', ' ');
      return name == null || name.isEmpty() ? "the default " + kind : "the " + kind + " " + name;
    }
  }

  /** Those of the privileges that the user lacks; no list if the object was not found. */
  public record Lacking(Resolve object, List<String> privileges)
      implements Query<Optional<List<String>>> {}

  /** No list if the add-on has its own account, with which a check does not log in. */
  public record LackingIfShared(AddonAccount addon, Lacking lacking)
      implements Query<Optional<List<String>>> {}

  /** Fails if vCenter has no storage policy of this name. */
  public record StoragePolicy(String name) implements Query<String> {}

  @Override
  public Probe<?> credentials(Site cluster) {
    return Probe.answered(
        cluster.question(
            Subjects.CREDENTIALS,
            "spec.identityRef",
            "Correct the username and password in the Secret"),
        cluster.account(),
        new Login(),
        "vCenter accepts the credentials");
  }

  @Override
  public Optional<Lookup> lookup(PartSpec spec, Site site) {
    return Optional.of(spec)
        .filter(part -> part.kind().equals(PartKinds.ZONE))
        .map(part -> Sketch.read(part, Params.Zone.class).name())
        .map(zone ->
            new Lookup(
                new Question(
                    Subjects.ZONE,
                    new FieldRef("VSphereDeploymentZone", zone, "spec"),
                    "Correct the zone or its failure domain"),
                "the zone " + zone,
                false));
  }

  @Override
  public String problem(PartOutcome outcome) {
    return outcome.attributes().get(DeploymentZones.PROBLEM_TEXT);
  }

  @Override
  public List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot) {
    return allowedDomains(cluster).orElseThrow().stream()
        .filter(name ->
            snapshot
                .clusterScoped(VSphereDeploymentZone.class, name)
                .filter(zone -> !Boolean.FALSE.equals(zone.getSpec().controlPlane))
                .isPresent())
        .toList();
  }

  @Override
  public Optional<List<String>> allowedDomains(Sketch cluster) {
    return Optional.of(
        cluster.all(PartKinds.ZONE, Params.Zone.class).map(Params.Zone::name).toList());
  }

  @Override
  public List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed) {
    List<Probe<?>> probes = new ArrayList<>();
    Set<String> privileges = ProviderPolicy.actions(needed.apply(_ -> true));
    for (Sketch sketch : machines) {
      Site site = sketch.site();
      for (Params.Machine machine : sketch.all(PartKinds.MACHINE, Params.Machine.class).toList()) {
        objects(site, machine)
            .forEach((field, object) -> {
              Question question = new Question(object.item().subject, field, "Correct the name");
              probes.add(
                  Probe.answered(question, site.account(), object, "Found " + object.describe()));
              privileges(site, field, object, privileges).ifPresent(probes::add);
            });
        groups(cluster, site, machine.placement()).ifPresent(probes::add);
        String policy = machine.placement().storagePolicy();
        if (policy != null) {
          probes.add(
              Probe.answered(
                  site.question(Subjects.DATASTORE, "spec.storagePolicyName", "Correct the name"),
                  site.account(),
                  new StoragePolicy(policy),
                  "Found the storage policy " + policy));
        }
      }
    }
    return probes;
  }

  @Override
  public List<Probe<?>> addonRights(
      List<Sketch> machines, List<ProviderPolicy.Right> needed, List<ObjectNode> objects) {
    List<Probe<?>> probes = new ArrayList<>();
    for (AddonAccount addon : AddonAccount.findAll(objects)) {
      machines.stream().limit(1).forEach(sketch -> probes.add(domain(addon, sketch.site())));
      Set<Resolve> asked = new HashSet<>();
      for (Sketch sketch : machines) {
        sketch
            .all(PartKinds.MACHINE, Params.Machine.class)
            .flatMap(machine ->
                Stream.concat(
                    objects(sketch.site(), machine).values().stream(),
                    Stream.of(new Resolve(Item.VCENTER, "", machine.placement(), null))))
            .filter(asked::add)
            .map(
                object -> new Lacking(object, object.item().select(ProviderPolicy.actions(needed))))
            .filter(query -> !query.privileges().isEmpty())
            .forEach(query -> probes.add(sharedRole(addon, query, sketch.site())));
      }
    }
    return probes;
  }

  private static Probe<?> domain(AddonAccount addon, Site site) {
    Question question =
        new Question(
            Subjects.CREDENTIALS,
            addon.field(),
            "In the Secret, write the user name as NAME@DOMAIN");
    return Probe.of(
        question,
        site.account(),
        new Login(),
        _ ->
            addon.hasDomain()
                ? question.passed("The CSI driver's user name includes a domain")
                : question.failed(
                    "The CSI driver cannot start, because its user name does not include a domain"));
  }

  private static Probe<?> sharedRole(AddonAccount addon, Lacking query, Site site) {
    Question question =
        new Question(
            Subjects.RIGHTS,
            addon.field(),
            "Add the missing privileges to the role that the user already has on this vCenter"
                + " object; assigning a second role would replace the first."
                + " For the privileges, see: clusterctl generate policy -f FILE --addons");
    String object = query.object().describe();
    Function<List<String>, Finding> judge =
        lacking ->
            lacking.isEmpty()
                ? question.passed("The CSI driver has the required privileges on " + object)
                : question.failed(
                    "On %s, the vCenter user that the provider and the CSI driver share lacks %s"
                        .formatted(object, Complaints.list(lacking)));
    return new Probe<>(
        question,
        site.account(),
        new LackingIfShared(addon, query),
        false,
        answer -> answer.map(judge).stream().toList());
  }

  /** A failure domain may be a stored object, whose features the files do not show. */
  private static Optional<Probe<?>> groups(Sketch cluster, Site site, Params.Placement at) {
    Resolve object = new Resolve(Item.COMPUTE_CLUSTER, at.computeCluster(), at, null);
    return cluster
        .all(PartKinds.ZONE, Params.Zone.class)
        .filter(zone -> zone.hosts() != null && zone.hosts().vmGroup().equals(at.vmGroup()))
        .filter(zone -> Objects.equals(zone.computeCluster(), at.computeCluster()))
        .findFirst()
        .map(zone ->
            new FieldRef("VSphereFailureDomain", zone.failureDomain(), "spec.topology.hosts"))
        .flatMap(field -> privileges(site, field, object, Set.of("Host.Inventory.EditCluster")));
  }

  /** By the field that names each. */
  private static Map<FieldRef, Resolve> objects(Site site, Params.Machine machine) {
    Params.Placement at = machine.placement();
    Map<FieldRef, Resolve> all = new LinkedHashMap<>();
    all.put(
        site.field("spec.template"),
        new Resolve(Item.TEMPLATE, machine.source().template(), at, machine.source()));
    all.put(site.field("spec.folder"), new Resolve(Item.FOLDER, at.folder(), at, null));
    all.put(
        site.field("spec.resourcePool"),
        new Resolve(Item.RESOURCE_POOL, at.resourcePool(), at, null));

    if (at.datastore() != null && !at.datastore().isEmpty()) {
      all.put(site.field("spec.datastore"), new Resolve(Item.DATASTORE, at.datastore(), at, null));
    }
    for (int i = 0; i < machine.devices().size(); i++) {
      all.put(
          site.field("spec.network.devices[%d].networkName".formatted(i)),
          new Resolve(Item.NETWORK, machine.devices().get(i).network(), at, null));
    }
    return all;
  }

  private static Optional<Probe<?>> privileges(
      Site site, FieldRef field, Resolve object, Set<String> all) {
    List<String> needed = object.item().select(all);
    Question question =
        new Question(
            Subjects.RIGHTS,
            field,
            "On this vCenter object, give the user the role printed by: clusterctl generate policy -f FILE");
    Function<List<String>, Finding> judge =
        lacking ->
            lacking.isEmpty()
                ? question.passed("The user has the required privileges on " + object.describe())
                : question.failed(
                    "On %s, the user lacks %s"
                        .formatted(object.describe(), Complaints.list(lacking)));
    return needed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Probe<>(
                question,
                site.account(),
                new Lacking(object, needed),
                false,
                answer -> answer.map(judge).stream().toList()));
  }
}
