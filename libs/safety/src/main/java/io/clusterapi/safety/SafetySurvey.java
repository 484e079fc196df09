package io.clusterapi.safety;

import static io.clusterapi.safety.ClusterGuards.name;
import static io.clusterapi.safety.ClusterGuards.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.model.operations.DeletionRequest;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.safety.SafetyReport.Idle;
import io.clusterapi.safety.SafetyReport.Row;
import io.clusterapi.safety.SafetyReport.Unread;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges a fleet, for clusterctl and for the page. It lists each kind once, page by page, and keeps
 * only a few facts of each cluster. The caller supplies the pages with the user's rights.
 */
public final class SafetySurvey {
  private static final int PAGE = 250;

  private final Pages pages;
  private final List<String> namespaces;
  private final Map<String, Map<String, ClusterFacts>> clusters = new HashMap<>();
  private final Map<String, ClusterFacts> byControlPlane = new HashMap<>();
  private final Map<String, Set<String>> usableStores = new HashMap<>();
  private final List<Idle> idle = new ArrayList<>();
  private final List<Unread> unread = new ArrayList<>();
  private final Set<Gap> gaps = new HashSet<>();

  /** The way to the API. */
  @FunctionalInterface
  public interface Pages {
    /**
     * One page of a list.
     *
     * @param namespace empty for all
     * @throws Unreadable if the API refuses or does not answer
     */
    JsonNode read(Kind kind, String namespace, Map<String, String> query);
  }

  /** A list cannot be read. What depends on it is unknown. */
  public static final class Unreadable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unreadable(String why) {
      super(why);
    }
  }

  private record Gap(Class<?> type, String namespace) {}

  private SafetySurvey(Pages pages, List<String> namespaces) {
    this.pages = pages;
    this.namespaces = namespaces;
  }

  /**
   * @param namespaces their names, or one empty name for all
   * @param selector chooses Clusters by their labels; empty for all
   */
  public static SafetyReport run(
      Pages pages, List<String> namespaces, String selector, SafetyLimits limits, Instant now) {
    SafetySurvey survey = new SafetySurvey(pages, namespaces);
    survey.list(Cluster.class, selector, survey::addCluster);
    survey.listSafeguards();
    if (!survey.clusters.isEmpty()) {
      survey.listParts();
    }
    return survey.judge(limits, now);
  }

  private void listSafeguards() {
    list(
        EtcdSnapshotSchedule.class,
        "",
        schedule -> {
          addSchedule(schedule);
          addIfIdle(EtcdSnapshotSchedule.class, schedule);
        });
    list(MaintenanceWindow.class, "", window -> addIfIdle(MaintenanceWindow.class, window));
    list(WorkloadCheck.class, "", check -> addIfIdle(WorkloadCheck.class, check));
    list(RolloutPolicy.class, "", policy -> addIfIdle(RolloutPolicy.class, policy));
  }

  /** Snapshots come last: they are the most, and a caller may run out of time. */
  private void listParts() {
    list(SnapshotStore.class, "", this::addStore);
    list(KubeadmControlPlane.class, "", this::addControlPlane);
    listByCluster(DeletionRequest.class, "", ClusterFacts::addDeletion);
    listByCluster(CredentialRotation.class, "", ClusterFacts::addRotation);
    listByCluster(EtcdRestore.class, "", ClusterFacts::addRestore);
    listByCluster(
        MachineHealthCheck.class, "", (_, check) -> addIfIdle(MachineHealthCheck.class, check));
    listByCluster(Machine.class, Groups.CONTROL_PLANE_LABEL, ClusterFacts::addMachine);
    listByCluster(EtcdSnapshot.class, "", ClusterFacts::addSnapshot);
  }

  private void listByCluster(
      Class<? extends HasMetadata> type, String selector, BiConsumer<ClusterFacts, JsonNode> add) {
    list(
        type,
        selector,
        object -> {
          ClusterFacts cluster =
              clustersBeside(object).get(object.at("/spec/clusterName").asText());
          if (cluster != null) {
            add.accept(cluster, object);
          }
        });
  }

  private void list(Class<? extends HasMetadata> type, String selector, Consumer<JsonNode> add) {
    Kind kind = Kinds.of(type);
    for (String namespace : namespaces) {
      try {
        String next = "";
        do {
          JsonNode page = pages.read(kind, namespace, toQuery(selector, next));
          page.path("items").forEach(add);
          next = page.at("/metadata/continue").asText("");
        } while (!next.isEmpty());
      } catch (Unreadable refusal) {
        gaps.add(new Gap(type, namespace));
        unread.add(new Unread(kind.kind(), namespace, refusal.getMessage()));
      }
    }
  }

  private static Map<String, String> toQuery(String selector, String next) {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("limit", Integer.toString(PAGE));
    query.put("labelSelector", selector);
    query.put("continue", next);
    query.values().removeIf(String::isEmpty);
    return query;
  }

  private Map<String, ClusterFacts> clustersBeside(JsonNode object) {
    return clusters.getOrDefault(namespace(object), Map.of());
  }

  private void addCluster(JsonNode object) {
    ClusterFacts cluster = new ClusterFacts(object);
    clusters.computeIfAbsent(cluster.namespace, _ -> new HashMap<>()).put(cluster.name, cluster);
    if (cluster.usesKubeadm()) {
      byControlPlane.put(cluster.namespace + "/" + cluster.controlPlaneName, cluster);
    }
  }

  private void addControlPlane(JsonNode plane) {
    Optional.ofNullable(byControlPlane.get(namespace(plane) + "/" + name(plane)))
        .ifPresent(cluster -> cluster.addControlPlane(plane));
  }

  private void addStore(JsonNode store) {
    if (Progress.among(Conditions.read(store)).isReady()) {
      usableStores.computeIfAbsent(namespace(store), _ -> new HashSet<>()).add(name(store));
    }
    if (!clustersBeside(store).isEmpty()) {
      IdleSafeguards.findUnrestorable(store).ifPresent(idle::add);
    }
  }

  private void addSchedule(JsonNode object) {
    JsonNode spec = object.path("spec");
    Optional<Integer> every = Durations.parse(spec.path("every").asText());
    if (every.isEmpty() || ClusterGuards.isDeleting(object)) {
      return;
    }
    ClusterFacts.Schedule schedule =
        new ClusterFacts.Schedule(
            name(object), spec.path("storeName").asText(), Duration.ofSeconds(every.get()));
    LabelSelector selector = Mapper.value(spec.path("clusterSelector"), LabelSelector.class);
    clustersBeside(object).values().stream()
        .filter(cluster -> LabelSelectors.matches(selector, cluster.labels))
        .forEach(cluster -> cluster.addSchedule(schedule));
  }

  private void addIfIdle(Class<? extends HasMetadata> type, JsonNode safeguard) {
    IdleSafeguards.find(Kinds.of(type), safeguard, !clustersBeside(safeguard).isEmpty())
        .ifPresent(idle::add);
  }

  private SafetyReport judge(SafetyLimits limits, Instant now) {
    List<Row> rows =
        clusters.values().stream()
            .flatMap(namespace -> namespace.values().stream())
            .map(cluster -> ClusterJudge.judge(cluster, surroundingsOf(cluster, limits, now)))
            .sorted(
                Comparator.comparing(Row::verdict)
                    .thenComparing(Row::namespace)
                    .thenComparing(Row::name))
            .toList();
    idle.sort(Comparator.comparing(one -> one.finding().verdict()));
    Verdict verdict =
        Verdict.worst(
            Stream.of(
                    rows.stream().map(Row::verdict),
                    idle.stream().map(one -> one.finding().verdict()),
                    Stream.of(rows.isEmpty() || !gaps.isEmpty() ? Verdict.Unknown : Verdict.Safe))
                .flatMap(part -> part));
    OutdatedReport outdated =
        OutdatedJudge.judge(
            clusters.values().stream().flatMap(namespace -> namespace.values().stream()), now);
    int missing = Math.toIntExact(outdated.countMissingImages());
    String summary =
        summarize(rows)
            + (missing == 0 ? "" : " An image is missing for " + count(missing, "cluster") + ".");
    return new SafetyReport(
        verdict, summary, now, rows, List.copyOf(idle), List.copyOf(unread), outdated);
  }

  private ClusterJudge.Surroundings surroundingsOf(
      ClusterFacts cluster, SafetyLimits limits, Instant now) {
    Set<String> stores = usableStores.getOrDefault(cluster.namespace, Set.of());
    return new ClusterJudge.Surroundings(
        type -> gaps.contains(new Gap(type, "")) || gaps.contains(new Gap(type, cluster.namespace)),
        Optional.ofNullable(cluster.schedule)
            .map(ClusterFacts.Schedule::store)
            .filter(stores::contains)
            .or(() -> stores.stream().min(Comparator.naturalOrder())),
        limits,
        now);
  }

  private String summarize(List<Row> rows) {
    Map<Verdict, Long> counts =
        rows.stream()
            .collect(
                Collectors.groupingBy(Row::verdict, LinkedHashMap::new, Collectors.counting()));
    String ofClusters =
        rows.isEmpty()
            ? "No Cluster was found, so none was checked."
            : counts.entrySet().stream()
                .map(count -> count.getValue() + " " + describe(count.getKey()))
                .collect(Collectors.joining(", ", count(rows.size(), "cluster") + ": ", "."));
    return ofClusters
        + (idle.isEmpty() ? "" : " Review " + count(idle.size(), "safeguard") + ".")
        + (unread.isEmpty() ? "" : " " + count(unread.size(), "list") + " could not be read.");
  }

  private static String describe(Verdict verdict) {
    return verdict == Verdict.Warning ? "with warnings" : verdict.name().toLowerCase(Locale.ROOT);
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
