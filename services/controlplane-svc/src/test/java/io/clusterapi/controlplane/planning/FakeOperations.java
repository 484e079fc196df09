package io.clusterapi.controlplane.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.planning.bootstrap.TokenUpkeep;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.certificates.KubeconfigUpkeep;
import io.clusterapi.controlplane.planning.machines.CertificateExpiry;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.members.Defragmentation;
import io.clusterapi.controlplane.planning.members.EtcdLeadership;
import io.clusterapi.controlplane.planning.members.InPlaceUpdates;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.controlplane.planning.state.RestoreMemory;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Runs the operations of controlplane-svc against a {@link FakeCluster}. */
final class FakeOperations {
  private final FakeCluster cluster;

  FakeOperations(FakeCluster cluster) {
    this.cluster = cluster;
  }

  boolean runNext() {
    for (OperationState operation : List.copyOf(cluster.table.operations().values())) {
      if (operation.inFlight()
          && !cluster.stalled.contains(operation.type())
          && isPossible(operation)) {
        run(operation.intent());
        return true;
      }
    }
    return false;
  }

  /** The operation looks itself whether a member may go, and tries again later if not. */
  private boolean isPossible(OperationState operation) {
    if (!operation.type().equals(EtcdMembers.REMOVE)) {
      return true;
    }
    String gone = request(operation.intent()).path("member").asText();
    return !cluster.members.contains(gone) || survivesRemovalOf(gone);
  }

  private boolean survivesRemovalOf(String member) {
    Set<String> alive = cluster.alive();
    alive.remove(member);
    return cluster.hasQuorum()
        && cluster.learners.isEmpty()
        && alive.size() >= EtcdQuorum.votes(cluster.members.size() - 1);
  }

  private static JsonNode request(OperationIntent intent) {
    return parse(intent.request());
  }

  static JsonNode parse(String request) {
    try {
      return Mapper.json().readTree(request);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  void run(OperationIntent intent) {
    JsonNode request = request(intent);
    cluster.done.add(intent.type());
    switch (intent.type()) {
      case Certificates.GENERATE -> cluster.table.succeed(intent, "{}", certificates(request));
      case KubeconfigUpkeep.ISSUE ->
          cluster.table.succeed(intent, "{}", List.of(kubeconfig(request)));
      case EtcdMembers.OBSERVE -> cluster.table.succeed(intent, etcd(request), List.of());
      case InPlaceUpdates.ASK + ":updater" ->
          cluster
              .handlers
              .getOrDefault(
                  intent.type(),
                  _ ->
                      cluster.table.succeed(
                          intent, new InPlaceUpdater.Verdict(cluster.obstacle).toJson(), List.of()))
              .accept(intent);
      case EtcdLeadership.MOVE -> {
        cluster.leader = request.path("target").asText();
        cluster.table.succeed(intent, "{}", List.of());
      }
      case EtcdMembers.REMOVE -> {
        String gone = request.path("member").asText();
        if (cluster.leader.equals(gone) && !cluster.handsOver) {
          throw new AssertionError("the leader is removed");
        }
        cluster.members.remove(gone);
        elect();
        cluster.learners.remove(request.path("memberId").asText());
        cluster.table.succeed(intent, "{}", List.of());
      }
      case Restores.COPY ->
          cluster.table.succeed(
              intent,
              Mapper.valueToTree(
                      new RestoreMemory.Copy(cluster.table.now.toEpochMilli(), 500, "system"))
                  .toString(),
              List.of(
                  ClusterSecrets.ofValue(
                      FakeCluster.scope(request),
                      Restores.copyName(intent.ownerUid()),
                      "url\nkey\nhash")));
      case Defragmentation.DEFRAGMENT -> {
        cluster.fragmented.remove(request.path("member").asText());
        cluster.defragmented.add(request.path("member").asText());
        cluster.full &= !request.has("quota");
        cluster.table.succeed(intent, "{}", List.of());
      }
      case TokenUpkeep.CREATE ->
          cluster.table.succeed(
              intent, "{\"authority\":\"" + authority().trustId() + "\"}", List.of());
      case TokenUpkeep.DELETE -> {
        cluster.revoked.add(request.at("/owner/name").asText());
        cluster.table.succeed(intent, "{}", List.of());
      }
      case CertificateExpiry.READ -> {
        Instant end = cluster.certificates.get(request.path("node").asText());
        cluster.table.succeed(intent, "{\"end\":\"" + end + "\"}", List.of());
      }
      default ->
          cluster
              .handlers
              .getOrDefault(intent.type(), _ -> cluster.table.succeed(intent, "{}", List.of()))
              .accept(intent);
    }
  }

  private void elect() {
    if (!cluster.alive().contains(cluster.leader)) {
      cluster.leader = cluster.alive().stream().findFirst().orElse("");
    }
  }

  String etcd(JsonNode request) {
    elect();
    ObjectNode result = Mapper.json().createObjectNode();
    result.put(
        "quorate",
        cluster.members.stream().filter(member -> !cluster.dead.contains(member)).count()
            >= EtcdQuorum.votes(cluster.members.size()));
    result.put("leader", cluster.leader);
    result.put("at", cluster.table.now.toEpochMilli());
    if (request.has("unusedPercent")) {
      cluster.fragmented.forEach(result.putArray("fragmented")::add);
    }
    ArrayNode list = result.putArray("members");
    for (String member : cluster.members) {
      ObjectNode entry = list.addObject().put("id", member).put("name", member);
      entry.put("learner", false);
      if (cluster.full) {
        entry.putArray("alarms").add("NOSPACE");
      } else if (cluster.corrupt.contains(member)) {
        entry.putArray("alarms").add("CORRUPT");
      }
      if (request.path("each").asBoolean()) {
        entry.put("answers", !cluster.dead.contains(member));
      }
    }
    for (String learner : cluster.learners) {
      list.addObject().put("id", learner).put("name", "").put("learner", true);
    }
    return result.toString();
  }

  private List<Secret> certificates(JsonNode request) {
    List<Secret> made = new ArrayList<>();
    FakeCluster.CERTIFICATES
        .byPurpose()
        .forEach((purpose, credentials) ->
            made.add(ClusterSecrets.certificate(FakeCluster.scope(request), purpose, credentials)));
    return made;
  }

  private Credentials authority() {
    return Certificates.read("c1", cluster.table)
        .get(CertificatePurpose.CLUSTER_CA)
        .orElse(FakeCluster.CERTIFICATES.get(CertificatePurpose.CLUSTER_CA).orElseThrow());
  }

  private Secret kubeconfig(JsonNode request) {
    return ClusterSecrets.kubeconfig(
        FakeCluster.scope(request),
        AdminKubeconfig.create(
            "c1",
            request.path("server").asText(),
            request.path("serverName").asText(),
            authority(),
            KeyAlgorithm.ECDSA_P256,
            FakeCluster.KEYS,
            cluster.table.now,
            FakeCluster.RANDOM));
  }
}
