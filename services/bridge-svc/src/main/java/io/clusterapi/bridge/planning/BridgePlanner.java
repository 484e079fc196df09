package io.clusterapi.bridge.planning;

import io.clusterapi.bridge.planning.ClaimPlan.Report;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.LeftVersions;
import io.clusterapi.schemas.Topic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecord;

/**
 * Plans the foreign objects of one cluster: the writes to the host, and the records for the other
 * services. A record is committed with the first write, so no owner goes without its object.
 */
public final class BridgePlanner {
  private final LeftVersions left;
  private final ClusterSnapshot snapshot;
  private final HostView host;
  private final Writes writes;
  private final List<Effect> effects = new ArrayList<>();

  private BridgePlanner(LeftVersions left, ClusterSnapshot snapshot, HostView host) {
    this.left = left;
    this.snapshot = snapshot;
    this.host = host;
    this.writes = new Writes(snapshot);
  }

  public static List<Effect> plan(
      List<Role> roles, LeftVersions left, ClusterSnapshot snapshot, HostView host) {
    BridgePlanner planner = new BridgePlanner(left, snapshot, host);
    roles.forEach(planner::planRole);
    planner.effects.addAll(planner.writes.plan());
    return planner.effects;
  }

  private void planRole(Role role) {
    Set<String> reported = new HashSet<>();
    Optional<ClusterDesired> cluster = snapshot.view(ClusterDesired.class);
    for (Claim claim : cluster.map(found -> listClaims(role, found)).orElse(List.of())) {
      if (planClaim(role, claim)) {
        reported.add(claim.object().kind() + "/" + claim.object().name());
      }
      ownTemplate(claim, cluster.orElseThrow());
    }
    for (Topic topic : role.topics()) {
      for (SpecificRecord record : snapshot.views(topic.records().getFirst())) {
        Meta meta = readMeta(record);
        if (!reported.contains(meta.getKind() + "/" + meta.getName())) {
          effects.add(
              new Effect.Retract(topic.name(), record.getClass(), meta.getKind(), meta.getName()));
        }
      }
    }
  }

  /**
   * Returns a claim for each foreign object. If two owners claim an object, its controller wins.
   */
  private List<Claim> listClaims(Role role, ClusterDesired cluster) {
    Map<ObjectName, Claim> claims = new LinkedHashMap<>();
    for (Claim claim : role.claims(cluster, snapshot)) {
      if (left.isForeign(claim.object().group(), claim.object().kind())) {
        claims.merge(claim.object(), claim, (first, second) -> controls(second) ? second : first);
      }
    }
    return List.copyOf(claims.values());
  }

  private boolean controls(Claim claim) {
    HostWrite own = HostWrite.of(HostWrite.Action.OWN, claim);
    return host.find(claim.object()).object().filter(own::isOwnerOf).isPresent();
  }

  /** Returns whether the object has records afterwards. */
  private boolean planClaim(Role role, Claim claim) {
    ObjectName name = claim.object();
    Topic observed = role.topics().getFirst();
    Optional<? extends SpecificRecord> last =
        snapshot.view(observed.records().getFirst(), name.kind(), name.name());
    boolean seen = last.filter(record -> !readMeta(record).getUid().isEmpty()).isPresent();
    ClaimPlan plan = ClaimPlan.of(claim, host, seen);
    plan.write().ifPresent(writes::request);
    if (plan.report() == Report.NONE) {
      return writes.isRunning(name);
    }
    List<Condition> conditions = listConditions(plan);
    if (plan.report() == Report.LAST_KNOWN && seen) {
      if (plan.obstacle().isPresent()) {
        SpecificRecord next = SpecificData.get().deepCopy(last.get().getSchema(), last.get());
        next.put(next.getSchema().getField("conditions").pos(), conditions);
        effects.add(new Effect.Publish(observed.name(), next));
      }
      return true;
    }
    Meta meta = plan.object().meta(name, snapshot.cluster());
    List<SpecificRecord> records = role.report(claim, plan.object(), meta, conditions);
    for (int i = 0; i < records.size(); i++) {
      effects.add(new Effect.Publish(role.topics().get(i).name(), records.get(i)));
    }
    return true;
  }

  /** The object's conditions. A failed write or an obstacle takes the place of Ready. */
  private List<Condition> listConditions(ClaimPlan plan) {
    List<Condition> own = plan.object().conditions();
    return plan.write()
        .flatMap(writes::findProblem)
        .map(failed -> notReady(own, failed.reason(), failed.message()))
        .or(() -> plan.obstacle().map(note -> notReady(own, note.reason().name(), note.message())))
        .orElse(own);
  }

  private static List<Condition> notReady(List<Condition> own, String reason, String message) {
    return HostObject.withReady(own, ConditionStatus.FALSE, reason, message);
  }

  /** The host's garbage collector deletes a template after the last of its Clusters. */
  private void ownTemplate(Claim claim, ClusterDesired cluster) {
    if (claim.template().isEmpty() || claim.paused() || cluster.getMeta().getDeletedAt() != null) {
      return;
    }
    HostWrite own = HostWrite.ofTemplate(claim.template().get().name(), cluster.getMeta());
    host.find(own.object())
        .object()
        .flatMap(own::planOwnership)
        .ifPresent(_ -> writes.request(own));
  }

  private static Meta readMeta(SpecificRecord record) {
    return (Meta) record.get(0);
  }
}
