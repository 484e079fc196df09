package io.clusterapi.controlplane.planning.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.events.Reference;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.HostAdoption.Fate;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.workload.etcd.EtcdMember;
import io.clusterapi.workload.node.NodeObservation;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostProofsTest {

  private final List<NodeObservation> nodes = new ArrayList<>();
  private final List<EtcdMember> members = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "old, old, false, true",
    "old, old new, false, false",
    "old, old new, true, true",
    "old new, new old, true, true",
    "old new, new, true, false",
    "new old, new, true, true",
    "new old, old, true, false"
  })
  void aBackupFitsUntilTheClusterDropsTheCaThatSignsInIt(
      String stored, String published, boolean rotating, boolean fits) {
    assertThat(
            HostProofs.isCurrentTrust(
                List.of(stored.split(" ")), List.of(published.split(" ")), rotating))
        .isEqualTo(fits);
  }

  @Test
  void aHostNeedsItsNodeAndInTheControlPlaneItsVote() {
    node("worker", "ready");
    node("member", "ready control-plane votes");
    node("learner", "ready control-plane learns");
    node("unlabelled", "ready votes");
    node("not-booting", "ready");

    HostAdoption adoption =
        judge(List.of("worker", "member", "learner", "unlabelled", "booting"), Set.of());

    assertThat(adoption.hosts())
        .extracting(YoungerHost::name)
        .containsExactly("new-worker", "new-member");
    assertThat(adoption.refusals())
        .asString()
        .contains(
            "learner is labeled as a control plane Node, but has no voting",
            "unlabelled has an etcd member",
            "booting: no Node");
  }

  @Test
  void aMachineGoesOnlyIfTheClusterConfirmsItsEnd() {
    node("alive", "ready control-plane votes");
    node("silent", "");
    node("drained", "ready cordoned control-plane votes");
    node("removed", "ready cordoned control-plane");

    assertThat(
            judge(
                    List.of(),
                    Set.of("alive", "silent", "ended"),
                    "alive",
                    "silent",
                    "ended",
                    "drained",
                    "removed",
                    "booting")
                .fates())
        .isEqualTo(
            Map.of(
                "silent",
                Fate.LEAVING,
                "ended",
                Fate.ENDED,
                "drained",
                Fate.CORDONED,
                "removed",
                Fate.LEAVING));
  }

  @Test
  void theFormerMachineOfAReusedHostEndsWithoutADrain() {
    node("metal", "cordoned control-plane votes");

    assertThat(judge(List.of("metal"), Set.of("metal"), "metal").fates())
        .containsEntry("metal", Fate.ENDED);
  }

  private HostAdoption judge(List<String> younger, Set<String> gone, String... machines) {
    ClusterName cluster = new ClusterName("team", "web");
    List<YoungerHost> hosts =
        younger.stream()
            .map(id ->
                new CloudSearch.Marked(
                    cluster, id, id, id, new CloudSearch.Host("team", "new-" + id, id, "")))
            .map(YoungerHost::of)
            .toList();
    return new HostProofs(nodes, Optional.of(members))
        .judge(
            new HostAdoption(cluster, hosts, gone, Map.of(), List.of()),
            Stream.of(machines).map(HostProofsTest::machine).toList());
  }

  private static MachineDesired machine(String name) {
    Owner owner = new Owner();
    owner.setController(true);
    Meta meta = new Meta();
    meta.setName(name);
    meta.setOwners(List.of(owner));
    Reference host = new Reference();
    host.setName(name);
    return MachineDesired.newBuilder()
        .setMeta(meta)
        .setInfrastructureRef(host)
        .setProviderId("cloud:///" + name)
        .build();
  }

  private void node(String name, String traits) {
    nodes.add(
        NodeObservation.of(
            new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(
                    traits.contains("control-plane")
                        ? NodeObservation.CONTROL_PLANE_LABEL
                        : "worker",
                    "")
                .endMetadata()
                .withNewSpec()
                .withProviderID("cloud:///" + name)
                .withUnschedulable(traits.contains("cordoned"))
                .endSpec()
                .withNewStatus()
                .withNewNodeInfo()
                .withKubeletVersion("v1.35.3")
                .endNodeInfo()
                .addNewCondition()
                .withType("Ready")
                .withStatus(traits.contains("ready") ? "True" : "Unknown")
                .endCondition()
                .endStatus()
                .build()));
    if (traits.contains("votes") || traits.contains("learns")) {
      members.add(
          new EtcdMember(members.size(), name, List.of(), List.of(), traits.contains("learns")));
    }
  }
}
