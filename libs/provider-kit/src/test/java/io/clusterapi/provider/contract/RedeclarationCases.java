package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Reference;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Objects are removed by force or lost with their plane, and are declared again (ADR 0056). */
public final class RedeclarationCases {
  private static final String START_ANEW = "capi.clusterapi.io/start-anew";
  private static final Duration A_WHILE = Duration.ofMinutes(2);

  private RedeclarationCases() {}

  /** The cluster comes from its manifest, one machine from a backup and one from its template. */
  static void successorsAdoptAndDeleteEverything(ProviderRun run) {
    createAndRest(run);
    List<LedgerEntry> before = run.surroundings().judge().left();
    var endpoint = run.cluster().getControlPlaneEndpoint();
    InfraMachineObserved first = run.machine("cp-0");
    InfraMachineObserved second = run.machine("w-0");
    HasMetadata backup = restored(run.machineObject("cp-0"));
    HasMetadata manifest = manifest(run);
    removeByForce(run, run.machineObject("cp-0"), run.machineObject("w-0"), run.clusterObject());
    List.of("cp-0", "w-0")
        .forEach(name -> run.snapshot().lose(MachineObserved.class, "Machine", name));

    run.snapshot().add(manifest);
    run.snapshot().add(backup);
    run.provision("cp-0", true, "");
    run.provision("w-0", false, "");
    run.until("both have their hosts", () -> run.provisioned("cp-0") && run.provisioned("w-0"));
    run.restart();
    run.during(A_WHILE);

    assertThat(ids(run.surroundings().judge().left())).hasSameElementsAs(ids(before));
    assertThat(run.cluster().getControlPlaneEndpoint()).isEqualTo(endpoint);
    assertThat(run.machine("cp-0").getProviderId()).isEqualTo(first.getProviderId());
    assertThat(run.machine("cp-0").getAddresses()).isEqualTo(first.getAddresses());
    assertThat(run.machine("w-0").getProviderId()).isEqualTo(second.getProviderId());
    assertThat(run.snapshot().remains(HasMetadata.class)).isEmpty();
    run.delete();
  }

  static void aManagedClusterIsAdopted(ProviderRun run) {
    createAndRest(run);
    List<LedgerEntry> before = run.surroundings().judge().left();
    List<HasMetadata> backups =
        run.clusterObjects().stream().map(RedeclarationCases::restored).toList();
    removeByForce(run, run.clusterObjects().toArray(HasMetadata[]::new));
    backups.forEach(run.snapshot()::add);
    provisionAndRest(run);
    assertThat(run.surroundings().judge().left()).isEqualTo(before);
    assertThat(run.complaints()).isEmpty();
    run.delete();
  }

  /** A topology gives the second infrastructure cluster another name. A third adopts from that. */
  static void theClustersNameDecides(ProviderRun run) {
    provisionAndRest(run);
    List<LedgerEntry> before = run.surroundings().judge().left();
    HasMetadata original = restored(run.clusterObject());
    HasMetadata renamed = restored(original);
    renamed.getMetadata().setName("demo-second");
    removeByForce(run, run.clusterObject());

    declareAsReferred(run, renamed);
    run.during(A_WHILE);
    assertThat(run.snapshot().remains(HasMetadata.class)).isEmpty();
    assertThat(ids(run.surroundings().judge().left())).hasSameElementsAs(ids(before));
    removeByForce(run, run.object(renamed.getClass(), "demo-second"));

    declareAsReferred(run, original);
    provisionAndRest(run);
    assertThat(ids(run.surroundings().judge().left())).hasSameElementsAs(ids(before));
    run.delete();
  }

  /** The first plane may be alive, and its namespace may be another tenant's. */
  static void anotherPlaneStops(ProviderFixture fixture) {
    try (SimulatedCloud cloud = new SimulatedCloud(fixture)) {
      ProviderRun first = ProviderRun.of(fixture, cloud, fixture.declared());
      provisionAndRest(first);
      HasMetadata backup = restored(first.clusterObject());
      List<HasMetadata> objects =
          fixture.declared().stream()
              .map(object -> object.getClass() == backup.getClass() ? backup : object)
              .toList();

      boolean hasResources = !first.surroundings().judge().left().isEmpty();
      ProviderRun second = ProviderRun.of(fixture, cloud, objects);
      if (hasResources) {
        untilSaid(second, "This management plane has no record");
      } else {
        provisionAndRest(second);
      }
      assertThat(second.surroundings().judge().left()).isEmpty();
      second.delete();
    }
  }

  static void aLaterNamespaceOfTheSameNameAdoptsNothing(ProviderRun run) {
    createAndRest(run);
    removeByForce(run, run.machineObject("w-0"));
    tellNamespace(run, run.now().plusSeconds(5));

    run.provision("w-0", false, "");
    untilSaid(run, "has since been recreated");
    assertThat(run.machineParts("w-0")).isEmpty();

    HasMetadata stopped = run.machineObject("w-0");
    HasMetadata anew = Mapper.fromTree(Mapper.toTree(stopped), stopped.getClass());
    Marks.annotate(anew, START_ANEW, "true");
    run.snapshot().put(anew);
    run.snapshot().settle();
    assertThat(run.snapshot().remains(HasMetadata.class)).isEmpty();
    assertThat(run.snapshot().memory(anew, Parts.class).map(Parts::predecessor)).isEmpty();
    assertThat(run.complaints().toString()).doesNotContain("has since been recreated");
  }

  static void aPoolAdoptsItsGroup(ProviderRun run, PoolRun pool, HasMetadata manifest) {
    pool.start(2);
    pool.untilRunning(2);
    pool.untilApplied();
    List<String> instances = pool.ids();
    List<LedgerEntry> before = run.surroundings().judge().left();
    removeByForce(run, run.object(manifest.getClass(), manifest.getMetadata().getName()));
    run.tick();
    assertThat(pool.report()).isEmpty();

    run.snapshot().add(manifest);
    pool.untilRunning(2);
    run.during(A_WHILE);

    assertThat(pool.ids()).hasSameElementsAs(instances);
    assertThat(pool.outdated()).isEmpty();
    assertThat(ids(run.surroundings().judge().left())).hasSameElementsAs(ids(before));
    pool.delete();
  }

  /** Both machines have joined, and their bootstrap data has left the cloud. */
  private static void createAndRest(ProviderRun run) {
    run.create();
    run.during(Duration.ofSeconds(30));
  }

  private static void provisionAndRest(ProviderRun run) {
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    run.during(Duration.ofSeconds(30));
  }

  private static void untilSaid(ProviderRun run, String words) {
    run.until("it says: " + words, () -> run.complaints().toString().contains(words));
  }

  /** Removes objects in spite of their finalizers, in a Namespace that is older than they are. */
  public static void removeByForce(ProviderRun run, HasMetadata... objects) {
    tellNamespace(run, Instant.EPOCH);
    List.of(objects).forEach(run.snapshot()::removeByForce);
  }

  private static void tellNamespace(ProviderRun run, Instant createdAt) {
    run.snapshot().publish(Declaring.namespace(createdAt));
  }

  private static void declareAsReferred(ProviderRun run, HasMetadata object) {
    ClusterDesired cluster =
        ClusterDesired.newBuilder(run.snapshot().view(ClusterDesired.class).orElseThrow()).build();
    Reference reference =
        cluster.getControlPlaneRef() == null
            ? cluster.getInfrastructureRef()
            : cluster.getControlPlaneRef();
    reference.setName(object.getMetadata().getName());
    run.snapshot().publish(cluster);
    run.snapshot().add(object);
  }

  private static HasMetadata manifest(ProviderRun run) {
    return run.fixture().declared().stream()
        .filter(run.clusterObject().getClass()::isInstance)
        .findFirst()
        .orElseThrow();
  }

  /** An object as Velero restores it: with its finalizers, without UID, owners and status. */
  static HasMetadata restored(HasMetadata object) {
    ObjectNode tree = Mapper.toTree(object).deepCopy();
    tree.remove("status");
    tree.withObjectProperty("metadata")
        .retain("namespace", "name", "labels", "annotations", "finalizers");
    return Mapper.fromTree(tree, object.getClass());
  }

  private static List<String> ids(List<LedgerEntry> entries) {
    return entries.stream().map(entry -> entry.type() + " " + entry.id()).toList();
  }
}
