package io.clusterapi.e2e.stack;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.ObjectHistory.State;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Each instance, cloud resource or object of a Helm release that a protected cluster loses is
 * explained by a replaced Machine, an edit of a spec, or a permission.
 *
 * <p>It follows the commits of all management planes that work in one simulator's clouds. It makes
 * no call in a run without a protected Cluster.
 */
final class ProtectionInvariant {
  /** The other services learn of a protection through Kafka. */
  private static final Duration LAG = Duration.ofSeconds(2);

  /** Bootstrap data goes once its Machine has joined, and a member follows its instance. */
  private static final Set<String> TRANSIENT =
      Set.of("secret", "parameter", "object", "etcd-member");

  private static final Set<String> WRITES = Set.of("Updated", "Applied", "Scaled");

  private final Map<String, ObjectHistory> byUid = new LinkedHashMap<>();

  /** A restored object may have another UID than the one in its cloud resources' tags. */
  private final Map<List<String>, ObjectHistory> byName = new HashMap<>();

  private final List<String> outsideCalls = new ArrayList<>();
  private boolean sawProtection;
  private long checkedTick;

  /** The invariants of the current simulation, by the port of their simulator. */
  private static Map<Integer, ProtectionInvariant> ofSimulation() {
    return Simulation.current()
        .scheduler()
        .shared(ProtectionInvariant.class.getName(), LinkedHashMap::new);
  }

  static ProtectionInvariant of(int simulatorPort) {
    return ofSimulation().computeIfAbsent(simulatorPort, _ -> new ProtectionInvariant());
  }

  /** A violation fails only the first check after it. */
  static void checkAll() {
    List<String> violations = new ArrayList<>();
    Map.copyOf(ofSimulation())
        .forEach((port, invariant) -> {
          if (invariant.sawProtection) {
            violations.addAll(invariant.findViolations(readLedger(port)));
          }
        });
    if (!violations.isEmpty()) {
      throw new AssertionError(String.join("\n", violations));
    }
  }

  /** Checks for the last time before a simulator stops. */
  static void end(int simulatorPort) {
    try {
      checkAll();
    } finally {
      ofSimulation().remove(simulatorPort);
    }
  }

  /** Empty while a test has stopped the simulator. The next check reads those entries. */
  private static List<JsonNode> readLedger(int port) {
    try {
      return LedgerReader.read(port, false);
    } catch (StartException _) {
      return List.of();
    }
  }

  /** Excuses the resources that a test has deleted by its own call to AWS. */
  void addOutsideCall(String request) {
    if (request.matches("(?s).*Action=(Delete|Terminate|Release).*")) {
      outsideCalls.add(request);
    }
  }

  void follow(JournalEntry entry, Instant now) {
    if (!entry.isResource() || entry.resource().kind().ofKubernetes()) {
      return;
    }
    // An object that has moved lives on in another management plane.
    if (entry.change() != JournalEntry.Change.DELETED || entry.isDeletion()) {
      StoredResource resource = entry.resource();
      follow(
          now,
          resource.object(),
          resource.cluster(),
          entry.acts().stream().anyMatch(act -> WRITES.contains(act.reason())),
          entry.isDeletion());
    }
  }

  /** See {@link ObjectHistory#add}. */
  void follow(Instant now, JsonNode object, String cluster, boolean requested, boolean gone) {
    String kind = object.path("kind").asText();
    String namespace = object.at("/metadata/namespace").asText();
    String name = object.at("/metadata/name").asText();
    byUid
        .computeIfAbsent(
            object.at("/metadata/uid").asText(),
            _ ->
                byName.compute(
                    List.of(kind, namespace, name),
                    (_, known) ->
                        known != null && known.latest().exists()
                            ? known
                            : new ObjectHistory(kind, namespace, name)))
        .add(now, object, cluster, requested, gone);
    sawProtection |= kind.equals("Cluster") && Protection.isOn(object);
  }

  /** Judges the deletions that no earlier call has seen. */
  List<String> findViolations(List<JsonNode> ledger) {
    List<String> violations = new ArrayList<>();
    Map<String, Instant> created = new HashMap<>();
    for (JsonNode entry : ledger) {
      String type = entry.path("type").asText();
      String id = entry.path("id").asText();
      String action = entry.path("action").asText();
      Instant time = Instant.parse(entry.path("time").asText());
      long tick = entry.path("tick").asLong();
      if (action.equals("create")) {
        created.put(type + id, time);
      } else if (action.equals("delete")
          && tick > checkedTick
          && !TRANSIENT.contains(type)
          && outsideCalls.stream().noneMatch(call -> call.contains(id))) {
        (entry.path("detail").has("release")
                ? judgeRelease(entry, time)
                : judgeResource(entry, created.getOrDefault(type + id, Instant.MIN), time))
            .map(cluster ->
                "At %s, the protected %s lost %s %s (%s) without a replaced Machine, an edit or a permission"
                    .formatted(time, cluster, type, id, entry.path("name").asText()))
            .ifPresent(violations::add);
      }
      checkedTick = Math.max(checkedTick, tick);
    }
    return violations;
  }

  /** Returns the protected Cluster, if nothing explains its loss. */
  private Optional<ObjectHistory> judgeResource(JsonNode entry, Instant created, Instant time) {
    return findOwner(entry, time)
        .flatMap(owner ->
            findProtected(owner.cluster(), time)
                .filter(cluster -> cluster.namespace().equals(owner.namespace()))
                .filter(cluster -> !isPermitted(owner, cluster, time))
                .filter(_ -> !isEdited(owner, created, time))
                .findFirst());
  }

  /** The Machine of an instance, or else the object whose UID is in a tag. */
  private Optional<ObjectHistory> findOwner(JsonNode entry, Instant time) {
    String suffix = "/" + entry.path("id").asText().toLowerCase(Locale.ROOT).replaceFirst("^/", "");
    return byUid.values().stream()
        .filter(object ->
            object
                .at(time)
                .filter(State::exists)
                .filter(state -> state.instance().toLowerCase(Locale.ROOT).endsWith(suffix))
                .isPresent())
        .findFirst()
        .or(() ->
            entry
                .path("tags")
                .propertyStream()
                .filter(tag -> tag.getKey().endsWith("owner-uid"))
                .flatMap(tag -> Stream.ofNullable(byUid.get(tag.getValue().asText())))
                .findFirst());
  }

  private Stream<ObjectHistory> findProtected(String name, Instant time) {
    return byUid.values().stream()
        .filter(object -> object.kind().equals("Cluster") && object.cluster().equals(name))
        .filter(cluster -> findProtectionStart(cluster, time).filter(time::isAfter).isPresent());
  }

  private static Optional<Instant> findProtectionStart(ObjectHistory cluster, Instant time) {
    return cluster
        .findStart(state -> state.exists() && state.isProtected(), time)
        .filter(start -> !cluster.at(start).orElseThrow().deleting())
        .map(start -> start.plus(LAG));
  }

  /** Whether the object is being deleted, and the deletion that has caused this was permitted. */
  private boolean isPermitted(ObjectHistory object, ObjectHistory cluster, Instant time) {
    Optional<Instant> start = object.findStart(State::deleting, time);
    if (start.isEmpty()) {
      // A pool or a provider may end an instance before the objects below its Machine go.
      return listOwners(object, time)
          .filter(owner -> owner.kind().matches("Machine|MachinePool"))
          .anyMatch(owner -> isPermitted(owner, cluster, time));
    }
    if (start.get().isBefore(findProtectionStart(cluster, time).orElseThrow())) {
      return true;
    }
    List<ObjectHistory> owners = listOwners(object, start.get()).toList();
    List<ObjectHistory> deleted =
        owners.stream()
            .filter(owner -> owner.findStart(State::deleting, start.get()).isPresent())
            .toList();
    if (!deleted.isEmpty()) {
      return deleted.stream().anyMatch(owner -> isPermitted(owner, cluster, time));
    }
    State state = object.at(start.get()).orElseThrow();
    return switch (object.kind()) {
      // Its owner replaces it, or scales down.
      case "Machine", "MachineSet" -> state.allowed() || !owners.isEmpty();
      case "MachineDeployment", "MachinePool" -> state.allowed() || state.ofTopology();
      default -> state.allowed() && !object.kind().matches(".*(Cluster|ControlPlane)");
    };
  }

  /** The instances and launch templates of a pool follow the specs of several objects. */
  private boolean isEdited(ObjectHistory owner, Instant created, Instant time) {
    if (owner.findStart(State::deleting, time).isPresent()) {
      return false;
    }
    return Stream.concat(
            Stream.of(owner),
            listOwners(owner, time)
                .filter(pool -> pool.kind().equals("MachinePool"))
                .flatMap(pool ->
                    byUid.values().stream()
                        .filter(other ->
                            other.equals(pool) || listOwners(other, time).anyMatch(pool::equals))))
        .anyMatch(object -> object.wasEdited(created, time));
  }

  private Stream<ObjectHistory> listOwners(ObjectHistory object, Instant time) {
    return object.at(time).stream()
        .flatMap(state -> state.owners().stream())
        .flatMap(uid -> Stream.ofNullable(byUid.get(uid)));
  }

  /** The ledger names no namespace, so an explanation in any Cluster of that name counts. */
  private Optional<ObjectHistory> judgeRelease(JsonNode entry, Instant time) {
    String cluster = entry.at("/tags/cluster").asText();
    String release = entry.at("/detail/release").asText();
    List<ObjectHistory> proxies =
        byUid.values().stream()
            .filter(object -> object.isRelease() && object.cluster().equals(cluster))
            .filter(
                proxy -> proxy.until(time).stream().anyMatch(one -> one.release().equals(release)))
            .distinct()
            .toList();
    // Helm removes the objects of a failed installation before it tries again.
    boolean installed =
        proxies.stream()
            .flatMap(proxy -> proxy.until(time).stream())
            .anyMatch(state -> state.release().equals(release) && state.deployed());
    boolean explained =
        !proxies.isEmpty()
            && (!installed
                || proxies.stream()
                    .anyMatch(proxy ->
                        proxy.at(time).orElseThrow().allowed()
                            || isUpgrade(proxy, proxies, release, time)));
    return explained ? Optional.empty() : findProtected(cluster, time).findFirst();
  }

  /** Whether a live proxy has changed the release, and still declares its chart. */
  private static boolean isUpgrade(
      ObjectHistory proxy, List<ObjectHistory> all, String release, Instant time) {
    State now = proxy.at(time).orElseThrow();
    List<State> earlier =
        all.stream()
            .flatMap(other ->
                other.until(time).stream()
                    .filter(state -> !other.equals(proxy) || state.edits() < now.edits()))
            .filter(state -> state.release().equals(release) && state.deployed())
            .toList();
    return !now.deleting()
        && now.release().equals(release)
        && !earlier.isEmpty()
        && earlier.getLast().chart().equals(now.chart());
  }
}
