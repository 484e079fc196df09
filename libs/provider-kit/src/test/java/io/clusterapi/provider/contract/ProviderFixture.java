package io.clusterapi.provider.contract;

import io.clusterapi.provider.driver.AccountProbe;
import io.clusterapi.provider.driver.Inheritance;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.service.ProviderService;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.Strictness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** The provider-specific part of {@link ProviderContract}. */
public interface ProviderFixture extends AutoCloseable {
  /** Name of the objects that {@link #declared} returns. */
  String NAME = "demo";

  String NEIGHBOR = "next";

  /** The service with its controllers, as in production. */
  ProviderService<?, ?, ?> service();

  /**
   * The drivers and their real clients, as in a new process. With the same simulator, clients may
   * be reused.
   */
  List<PartDriver> drivers(Surroundings around);

  /** Where the credentials lead. Asked after {@link #drivers}. */
  AccountProbe accounts(Surroundings around);

  /** The provider's take-over of upstream's resources. Asked after {@link #drivers}. */
  default Inheritance inheritance(Surroundings around) {
    return Inheritance.NONE;
  }

  /**
   * New objects of a small cluster: its infrastructure cluster and one machine template, both named
   * {@link #NAME}, and the objects they refer to (identities). Few parts keep the suite fast.
   */
  List<HasMetadata> declared();

  /**
   * The same objects for the failure domains of the simulated inventory; empty if there are none.
   */
  default Optional<List<HasMetadata>> overFailureDomains() {
    return Optional.empty();
  }

  /** The zones of {@link #overFailureDomains}; empty if the cloud itself knows none. */
  default Optional<Zones> zones() {
    return Optional.empty();
  }

  /**
   * @param ofHost asks the simulated cloud for the failure domain of a Machine's host
   * @param pinned by the case's name: objects like {@link #overFailureDomains}, whose machine
   *     template fits only one failure domain
   */
  record Zones(
      BiFunction<ProviderRun, String, String> ofHost, Map<String, List<HasMetadata>> pinned) {}

  /**
   * By the case's name: objects like {@link #declared} that set fields which the provider also
   * writes.
   */
  default Map<String, List<HasMetadata>> furtherFiles() {
    return Map.of();
  }

  /**
   * New objects of a second cluster, whose infrastructure cluster is named {@link #NEIGHBOR}. It
   * shares with the first all that users can share: group, folder, network, domain, key.
   */
  default List<HasMetadata> neighbor() {
    List<HasMetadata> objects = declared();
    objects.stream()
        .filter(service().controllers().getFirst().type()::isInstance)
        .forEach(cluster -> cluster.getMetadata().setName(NEIGHBOR));
    return objects;
  }

  /** Whether a call, {@code service:Action}, changes the cloud. */
  boolean changes(String call);

  /** Modifying calls that go on after a machine is provisioned, and that no deletion makes. */
  default Set<String> callsAfterBoot() {
    return Set.of();
  }

  /** Whether a call gets cases. A second fixture of a cloud leaves out the calls of the first. */
  default boolean covers(String call) {
    return true;
  }

  /** Whether the ledger entry is a host, which is a machine that costs money. */
  boolean host(LedgerEntry entry);

  /**
   * A mark that only one resource may have at a time, for example owner and part from the tags;
   * empty for resources that may exist several times.
   */
  Optional<String> mark(LedgerEntry entry);

  /**
   * Reading calls whose answers never change, so that a stale one does no harm or leads at most to
   * a harmless repetition.
   */
  default Set<String> constants() {
    return Set.of();
  }

  /** Types of resources, as in the ledger, to which quota faults apply. */
  List<String> quotas();

  /**
   * Keys of cluster parts that somebody can delete while the others exist, and that the provider
   * creates again.
   */
  List<String> renewableParts();

  /** Key of the part of a machine that is its host. */
  String hostPart();

  /** The calls, {@code service:Action}, that create and describe hosts. */
  List<String> hostCalls();

  /**
   * Protections that this cloud makes unnecessary, with the reason: no case can notice their
   * absence.
   */
  default Map<BrokenProvider, String> needless() {
    return Map.of();
  }

  /**
   * Where the simulated cloud keeps a running instance's bootstrap data, as {@code TYPE FIELD},
   * each with the reason why that copy is no metadata that the real cloud shows.
   */
  default Map<String, String> unreadableCopies() {
    return Map.of();
  }

  /** How often a failing call is made within one try, if repeating it is safe. */
  default int callsWithinTry() {
    return 1;
  }

  /** Whether a cluster may use the resource of this part although another cluster owns it. */
  default boolean mayBeShared(String part) {
    return false;
  }

  /** The most calls that an account may get at the same time. */
  default int callsInFlight() {
    return 4;
  }

  /** The name of the request ID in the log; empty if successful responses have none. */
  default Optional<String> requestId() {
    return Optional.empty();
  }

  /** Creates in a new cloud the user's own resources that the declared objects name. */
  default void furnish(Simulator simulator) {}

  /** The faults of a request by the cloud's own specification. */
  default List<String> findProblems(Strictness.Request request) {
    return List.of();
  }

  /** Settings of the simulator, derived from the usual ones. */
  default SimulatorSettings simulator(SimulatorSettings usual) {
    return usual;
  }

  /** The Kubernetes of the simulated machines. Most providers need none. */
  default Simulator.KubernetesFactory kubernetes() {
    return (_, _, _, _, _, _) -> new IdleKubeadm();
  }

  /** Adds the credentials to the cloud or the Secret, or removes them. */
  void credentials(Surroundings around, boolean present);

  /** For a new cloud. A fixture whose clients outlive a process returns the one that they use. */
  default PretendCredentials knownCredentials() {
    return new PretendCredentials();
  }

  /** Each way to get credentials that the cloud can refuse. A container engine has none. */
  List<LoginFixture> logins();

  /** Permissions that the provider asks for, and does without unless a test grants them. */
  default Set<String> optionalRights() {
    return Set.of();
  }

  /**
   * Creates a Service's load balancer, a volume and an unrelated resource, where the cloud has
   * them.
   */
  default Planted plant(ProviderRun run) {
    return new Planted(List.of(), List.of(), List.of());
  }

  /**
   * Identifiers, by what the cluster's deletion does with them.
   *
   * @param remaining stay, and the preview says so
   * @param unrelated stay, and the preview does not mention them
   */
  record Planted(List<String> destroyed, List<String> remaining, List<String> unrelated) {}

  /** Changes by others that the provider must revert. */
  default List<Drift> drifts() {
    return List.of();
  }

  /**
   * A change that somebody else makes in the cloud.
   *
   * @param name for the name of the case
   * @param act makes the change, with the identifiers from the run's parts
   * @param repaired whether the provider has reverted it
   */
  record Drift(
      String name,
      java.util.function.Consumer<ProviderRun> act,
      java.util.function.Predicate<ProviderRun> repaired) {}

  @Override
  void close();
}
