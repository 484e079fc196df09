package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.archive.Pages;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.PlaneLevel;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.Finding;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MoveParticipant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The services of one management plane, as one side of a move. cluster-svc speaks for the plane: it
 * is the first to learn of a move and of its decision, and the last to end it.
 */
public final class Plane implements Store {
  /** A service that writes to another over HTTP stops before that service, and resumes after it. */
  private static final Comparator<Owner> STOPPING =
      Comparator.<Owner, Boolean>comparing(owner -> owner == Owner.CONTROLPLANE)
          .thenComparing(Comparator.naturalOrder());

  private static final Set<String> MACHINE_OWNERS =
      Set.of("KubeadmControlPlane", "MachineDeployment", "MachineSet");

  /** Each object costs calls to a cloud, and a step has some seconds. */
  private static final int SURVEYED_AT_ONCE = 10;

  private final String name;
  private final NavigableMap<Owner, MoveParticipant> services = new TreeMap<>(STOPPING);
  private final Map<Owner, String> identityNamespaces;
  private final Consumer<ObjectNode> ensureNamespace;
  private final Function<List<MoveEntry>, Map<MoveEntry, ObjectNode>> hostObjects;
  private final Supplier<Features> switchedOff;
  private final Patience patience;
  private final MoveParticipant.State self;

  Plane(
      String name,
      Map<Owner, ? extends MoveParticipant> services,
      Map<Owner, String> identityNamespaces,
      Consumer<ObjectNode> ensureNamespace,
      Function<List<MoveEntry>, Map<MoveEntry, ObjectNode>> hostObjects,
      Supplier<Features> switchedOff,
      Patience patience) {
    this.name = name;
    this.services.putAll(services);
    this.identityNamespaces = identityNamespaces;
    this.ensureNamespace = ensureNamespace;
    this.hostObjects = hostObjects;
    this.switchedOff = switchedOff;
    this.patience = patience;
    this.self = service(Owner.CLUSTER).state("");
  }

  /** The gateway's description of its plane. */
  record Description(List<Owner> services, Map<Owner, String> identityNamespaces) {}

  /**
   * @param timeout how long each step may take
   */
  public static Plane at(ApiClient api, Duration timeout) {
    Description description = describe(api);
    Patience patience = new Patience(timeout);
    Map<Owner, MoveParticipant> services = new TreeMap<>();
    description
        .services()
        .forEach(owner -> services.put(owner, new RemoteService(api, owner, patience)));
    return new Plane(
        api.server().toString(),
        services,
        description.identityNamespaces(),
        namespace -> patience.answered(() -> ensure(api, namespace)),
        entries -> patience.answered(() -> HostObjects.namedLike(api, entries)),
        () -> patience.answered(() -> new PlaneLevel(api).findSwitchedOff()),
        patience);
  }

  private static Description describe(ApiClient api) {
    try {
      Description description =
          Mapper.value(
              api.post(
                  MoveParticipant.PATH,
                  Mapper.json().createObjectNode(),
                  "ask " + api.server() + " for its services"),
              Description.class);
      if (description.services() != null) {
        return description;
      }
    } catch (ApiFailure failure) {
      if (failure.code() != 404) {
        throw failure;
      }
    }
    throw new Failure(
        api.server() + " has no management plane, or has one that is too old to move clusters.",
        "Install a management plane with clusterctl init, or upgrade the existing one with"
            + " clusterctl upgrade apply.");
  }

  /** Creates a missing namespace through the ordinary API, since a host cluster may own it. */
  private static boolean ensure(ApiClient api, ObjectNode namespace) {
    return api.get("v1", "Namespace", "", namespace.at("/metadata/name").asText()).isPresent()
        || api.create(namespace);
  }

  @Override
  public String id() {
    return self.store();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String version() {
    return self.version();
  }

  @Override
  public Map<Owner, String> identityNamespaces() {
    return identityNamespaces;
  }

  @Override
  public List<MoveItem> read(List<MoveEntry> page) {
    return service(page.getFirst().service()).read(page);
  }

  /** The features above the plane's feature level. */
  Features switchedOff() {
    return switchedOff.get();
  }

  boolean runs(Owner service) {
    return services.containsKey(service);
  }

  /** The services in the order in which they resume: cluster-svc is the last. */
  Set<Owner> owners() {
    return services.descendingKeySet();
  }

  BackupParticipant backups(Owner owner) {
    return service(owner).backups();
  }

  /** Repeats a step until the service has its answer. */
  <T> T await(Owner owner, String what, Function<BackupParticipant, Optional<T>> step) {
    List<T> answers = new ArrayList<>();
    patience.until(
        at(owner) + " to " + what, () -> step.apply(backups(owner)).map(answers::add).isPresent());
    return answers.getFirst();
  }

  /** The move that has not ended. */
  Optional<Move> open() {
    return find("");
  }

  Optional<Move> find(String id) {
    return Optional.ofNullable(service(Owner.CLUSTER).state(id).move());
  }

  /** Everything that the services store. */
  List<MoveEntry> entries() {
    List<MoveEntry> entries = new ArrayList<>();
    for (MoveParticipant service : services.values()) {
      entries.addAll(service.list(""));
      service.state("").namespaces().forEach(namespace -> entries.addAll(service.list(namespace)));
    }
    return entries;
  }

  /** The host cluster's Secrets and ConfigMaps that have the names of these. */
  Map<MoveEntry, ObjectNode> hostObjectsNamedLike(List<MoveEntry> entries) {
    return hostObjects.apply(entries);
  }

  void ensureNamespace(ObjectNode namespace) {
    ensureNamespace.accept(namespace);
  }

  /** Returns when no service plans or acts in the move's namespaces. */
  void hold(Move move) {
    services.forEach((owner, service) ->
        patience.until(at(owner) + " to finish its operations", () -> service.hold(move)));
  }

  /**
   * Asks the services what they would do with the clusters that have arrived from upstream. The
   * machines of a cluster are looked up only if its infrastructure was found.
   */
  List<Finding> survey(Move move) {
    Map<String, List<MoveEntry>> byCluster =
        entries().stream()
            .filter(entry ->
                entry.arrived()
                    && entry.type() == MoveEntry.Type.OBJECT
                    && !entry.cluster().isEmpty())
            .filter(entry ->
                ProviderCatalog.of(entry.service()).isPresent()
                    || MACHINE_OWNERS.contains(entry.kind()))
            .collect(
                Collectors.groupingBy(
                    entry -> entry.namespace() + "/" + entry.cluster(),
                    TreeMap::new,
                    Collectors.toList()));
    List<Finding> findings = new ArrayList<>();
    for (List<MoveEntry> entries : byCluster.values()) {
      List<Finding> first =
          survey(
              move, entries.stream().filter(entry -> !entry.kind().endsWith("Machine")).toList());
      findings.addAll(first);
      if (first.stream().noneMatch(Finding::refuses)) {
        findings.addAll(
            survey(
                move, entries.stream().filter(entry -> entry.kind().endsWith("Machine")).toList()));
      }
    }
    return findings;
  }

  private List<Finding> survey(Move move, List<MoveEntry> entries) {
    List<Finding> findings = new ArrayList<>();
    for (List<MoveEntry> page : Pages.of(entries, SURVEYED_AT_ONCE)) {
      findings.addAll(service(page.getFirst().service()).survey(move.id(), page));
    }
    return findings;
  }

  /**
   * Returns when no event of the move's namespaces is on its way. An applied event may cause
   * another, so it takes a round in which no service has written.
   */
  void settle(Move move) {
    Map<Owner, Long> published = publish(move);
    Map<Owner, Long> before;
    do {
      before = published;
      services.forEach((owner, service) ->
          patience.until(at(owner) + " to catch up with Kafka", () -> service.consume(move.id())));
      published = publish(move);
    } while (!published.equals(before));
  }

  private Map<Owner, Long> publish(Move move) {
    Map<Owner, Long> revisions = new TreeMap<>();
    services.forEach((owner, service) ->
        patience.until(
            at(owner) + " to publish its events to Kafka",
            () -> {
              revisions.put(owner, service.publish(move.id()));
              return revisions.get(owner) >= 0;
            }));
    return revisions;
  }

  void write(Move move, List<MoveItem> page) {
    if (!page.isEmpty()) {
      service(page.getFirst().entry().service()).write(move.id(), page);
    }
  }

  /** Sets the next phase by compare-and-set, and returns the move as it is stored afterwards. */
  Move advance(Move move, Move.Phase next) {
    return move.in(service(Owner.CLUSTER).advance(move.in(next), move.phase()));
  }

  /**
   * Carries out the decision of a move, and lets the services work again.
   *
   * @param givenUp the entries to remove if the other side gets the clusters
   */
  void finish(Move move, Supplier<List<MoveEntry>> givenUp) {
    services.values().forEach(service -> service.advance(move, Move.Phase.HELD));
    if (move.givesUp()) {
      Pages.of(givenUp.get())
          .forEach(page -> service(page.getFirst().service()).remove(move.id(), page));
      settle(move);
    }
    services.descendingMap().values().forEach(service -> service.release(move.id()));
  }

  private MoveParticipant service(Owner owner) {
    if (!runs(owner)) {
      throw new Failure(
          "There is no " + at(owner) + ".", "Start the missing service and run the command again.");
    }
    return services.get(owner);
  }

  private String at(Owner owner) {
    return owner.service() + " at " + name;
  }
}
