package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.StageMember;
import io.clusterapi.rollout.Standing;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.semver4j.Semver;

/** Sorts the pending and the proposed changes into the stages of their policies. Pure. */
final class FleetPlanner {
  private final Fleet fleet;
  private final FleetAddons addons;
  private final Instant now;
  private final Map<String, RolloutPolicy> policies;
  private final Map<String, List<MaintenanceWindow>> windows;

  /** By policy, then by stage. */
  private final Map<String, Map<String, List<Member>>> members = new TreeMap<>();

  private final List<FleetPlan.Step> inNoStage = new ArrayList<>();
  private final List<String> ungoverned = new ArrayList<>();

  FleetPlanner(Fleet fleet, FleetAddons addons, Instant now) {
    this.addons = addons;
    this.fleet = fleet;
    this.now = now;
    this.policies = fleet.policies();
    this.windows =
        fleet.all(Fleet.WINDOW).stream()
            .map(one -> Mapper.fromTree(one, MaintenanceWindow.class))
            .collect(Collectors.groupingBy(one -> one.getMetadata().getNamespace()));
  }

  /**
   * @param proposed for each Cluster whose change the files alter, the Machines to replace; zero
   *     for a revert
   * @param each how long one Cluster takes
   */
  FleetPlan plan(Map<String, Integer> proposed, Map<String, String> unplanned, Duration each) {
    fleet
        .clusters()
        .forEach(cluster ->
            place(cluster, member(cluster, Optional.ofNullable(proposed.get(Fleet.key(cluster))))));
    List<FleetPlan.Step> steps = new ArrayList<>();
    members.forEach((policy, stages) ->
        steps.addAll(new StageSchedule(policies.get(policy), now, each).plan(stages)));
    steps.addAll(inNoStage);
    return new FleetPlan(steps, ungoverned, unplanned, addons.bySentence());
  }

  private void place(ObjectNode cluster, Member member) {
    ObjectMeta metadata = Fleet.metadata(cluster);
    JsonNode classRef = cluster.at("/spec/topology/classRef");
    String classKey =
        classRef.path("namespace").asText(metadata.getNamespace())
            + "/"
            + classRef.path("name").asText();
    Optional<String> named =
        Rollouts.findNamed(metadata, fleet.find(Fleet.CLASS, classKey).map(Fleet::metadata))
            .or(() ->
                Optional.of(member.standing().policy())
                    .filter(key -> !key.isEmpty() && !policies.containsKey(key)));
    Map<String, String> stages = new TreeMap<>();
    policies.forEach((key, policy) ->
        Rollouts.findStage(policy, metadata, named)
            .ifPresent(stage -> stages.put(key, stage.name)));
    Optional<String> missing =
        stages.size() > 1
            ? Optional.of("only one of the policies " + String.join(" and ", stages.keySet()))
            : named.filter(key -> !stages.containsKey(key)).map(key -> "policy " + key);
    if (missing.isEmpty() && !stages.isEmpty()) {
      stages.forEach((key, stage) ->
          members
              .computeIfAbsent(key, _ -> new HashMap<>())
              .computeIfAbsent(stage, _ -> new ArrayList<>())
              .add(member));
      return;
    }
    if (missing.isEmpty()) {
      ungoverned.add(Fleet.key(cluster));
    }
    if (member.changes()) {
      inNoStage.add(
          missing
              .filter(_ -> !member.hasBegun())
              .map(wait -> member.stepWithoutTime("", "", wait))
              .orElseGet(() -> member.step("", "", null, now, List.of())));
    }
  }

  private Member member(ObjectNode cluster, Optional<Integer> replaced) {
    ObjectMeta metadata = Fleet.metadata(cluster);
    Standing own = Standing.of(cluster);
    boolean newAddons = addons.proposed().containsKey(Fleet.key(cluster));
    Optional<Integer> proposed =
        replaced.or(() -> Optional.of(own.machines()).filter(_ -> newAddons));
    Standing standing =
        policies.containsKey(own.policy()) ? own.under(policies.get(own.policy())) : own;
    List<String> obstacles = new ArrayList<>();
    if (Conditions.isTrue(Conditions.read(cluster), "Paused")) {
      obstacles.add("unpausing the Cluster");
    }
    if (proposed.isEmpty() && own.state() == Standing.State.Blocked) {
      obstacles.add("passing pre-flight checks");
    }
    if (proposed.isEmpty() && own.hasBegun() && standing.state() == Standing.State.Failed) {
      obstacles.add("a fix, a revert or a skip");
    }
    ClusterRollout front =
        ClusterRollout.of(metadata.getAnnotations()).orElse(ClusterRollout.IDLE).inFront();
    Optional<StageMember> reported =
        StageMember.of(metadata).map(_ -> StageMember.of(metadata, front));
    Instant since =
        reported.filter(_ -> proposed.isEmpty()).map(found -> found.pendingSince).orElse(now);
    String version =
        cluster
            .at("/spec/topology/version")
            .asText(
                reported.filter(_ -> proposed.isEmpty()).map(found -> found.version).orElse(""));
    return new Member(
        standing,
        proposed.orElse(own.machines()),
        newAddons
            || addons.held().containsKey(Fleet.key(cluster))
            || proposed.map(count -> count > 0).orElse(own.state() != Standing.State.UpToDate),
        proposed.isPresent(),
        MaintenanceCalendar.forCluster(
            metadata.getLabels(), windows.getOrDefault(metadata.getNamespace(), List.of())),
        since,
        Optional.ofNullable(Semver.parse(version)),
        !own.version().isEmpty()
            || reported
                .filter(found -> !found.version.isEmpty() && !found.version.equals(version))
                .isPresent(),
        obstacles);
  }
}
