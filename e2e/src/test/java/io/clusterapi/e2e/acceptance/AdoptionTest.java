package io.clusterapi.e2e.acceptance;

import static io.clusterapi.e2e.acceptance.User.kind;
import static io.clusterapi.e2e.acceptance.User.name;
import static io.clusterapi.e2e.acceptance.User.names;
import static io.clusterapi.e2e.acceptance.User.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Control-plane Machines start a cluster alone, are adopted, and are adopted again after a loss.
 */
@Tag("ci")
@Simulated
class AdoptionTest {
  private final Stack stack;
  private final TestCluster cluster;
  private final User user;

  AdoptionTest(Stack stack) {
    this.stack = stack;
    this.cluster = new TestCluster(stack, "adopted", "adopted");
    this.user = new User(stack, cluster);
  }

  @Test
  void aControlPlaneTakesOverRunningMachinesAndReplacesThemOnlyWhenAsked()
      throws InterruptedException {
    Bundle bundle = cluster.builtIn(3, 0);
    List<String> machines = List.of("solo-0", "solo-1", "solo-2");
    ObjectNode bare = first(bundle, "Cluster").deepCopy();
    bare.withObject("/spec").remove("controlPlaneRef");
    stack.api().apply(bare);
    stack.api().apply(first(bundle, "AWSCluster"));
    machines.forEach(machine -> declare(machine, bundle));
    user.awaitReplaced(List.of(), 3, 0);

    bundle.objects().stream()
        .filter(object -> !name(object).endsWith("-md-0"))
        .forEach(stack.api()::apply);
    awaitAdopted(machines);

    loseAndDeclareAgain();
    awaitAdopted(machines);

    cluster.scaleControlPlane(1);
    user.restart("KubeadmControlPlane");
    user.awaitReplaced(machines, 1, 0);
    assertThat(stack.ledger().live(cluster.name(), "etcd-member")).hasSize(1);
    Invariants.etcdAlwaysHadItsQuorum(stack.ledger().history(cluster.name()));
    cluster.deleteAndAwaitGone(bundle);
    assertThat(stack.ledger().live(cluster.name(), "instance")).isEmpty();
    assertThat(names(user.list("Secret"))).isEmpty();
  }

  private void declare(String name, Bundle bundle) {
    JsonNode controlPlane = first(bundle, "KubeadmControlPlane").path("spec");
    user.create("KubeadmConfig", name, yaml("spec: " + controlPlane.path("kubeadmConfigSpec")));
    user.create(
        "AWSMachine", name, (ObjectNode) first(bundle, "AWSMachineTemplate").at("/spec/template"));
    user.create(
        "Machine",
        name,
        yaml(
            """
            metadata: {labels: {cluster.x-k8s.io/control-plane: ""}}
            spec:
              clusterName: adopted
              version: %2$s
              bootstrap:
                configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: %1$s}
              infrastructureRef:
                {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: %1$s}
            """
                .formatted(name, controlPlane.path("version"))));
  }

  /** The provider's objects stay: their UIDs mark what is theirs in the cloud. */
  private void loseAndDeclareAgain() throws InterruptedException {
    user.pause();
    List<ObjectNode> kept = user.list("Secret", "AWSCluster", "AWSMachine", "AWSMachineTemplate");
    kept.forEach(object ->
        user.patch(
            object,
            "metadata: {ownerReferences: null, annotations: {cluster.x-k8s.io/paused: ''}}"));
    List<ObjectNode> lost = user.list("KubeadmConfig", "Machine", "KubeadmControlPlane", "Cluster");
    for (ObjectNode object : lost) {
      user.delete(object);
      user.patch(object, "metadata: {finalizers: null}");
    }
    cluster.awaitGone();
    cluster.await("that the services have read its end", this::isEndRead);

    for (int i = lost.size() - 1; i >= 0; i--) {
      ObjectNode old = lost.get(i);
      ObjectNode again = yaml("spec: " + old.path("spec"));
      switch (kind(old)) {
        case "Cluster" -> again.withObject("/spec").remove("paused");
        case "KubeadmControlPlane" ->
            again.withObject("/metadata/annotations").put("cluster.x-k8s.io/paused", "");
        default -> again.withObject("/metadata/labels").put("cluster.x-k8s.io/control-plane", "");
      }
      user.create(kind(old), name(old), again);
    }
    String resume = "metadata: {annotations: {cluster.x-k8s.io/paused: null}}";
    kept.forEach(object -> user.patch(object, resume));
    cluster.await(
        "Machines with their hosts",
        () ->
            cluster.machines().stream()
                .allMatch(machine -> machine.path("status").has("addresses")));
    user.patch(user.the("KubeadmControlPlane"), resume);
  }

  /** Until then, the old Cluster can adopt a new control plane and take it along (api.md). */
  private boolean isEndRead() {
    String topic = Topics.CLUSTER_DESIRED.name();
    return stack.events().records(topic).stream().anyMatch(record -> record.value() == null)
        && Stream.of("controlplane-svc", "machine-svc", "provider-aws")
            .allMatch(
                service -> stack.plane().log().unread(service, List.of(topic), false).isEmpty());
  }

  private void awaitAdopted(List<String> machines) throws InterruptedException {
    cluster.awaitReady(3, 0);
    ObjectNode controlPlane = user.the("KubeadmControlPlane");
    assertThat(controlPlane.at("/status/upToDateReplicas").asInt()).isEqualTo(3);
    assertThat(names(cluster.machines())).isEqualTo(machines);
    for (ObjectNode object : user.list("Machine", "Secret")) {
      JsonNode owners = object.at("/metadata/ownerReferences");
      if (kind(object).equals("Secret") && machines.contains(name(object))) {
        assertThat(owners.findValuesAsText("kind")).containsExactly("KubeadmConfig");
      } else {
        assertThat(owners.findValues("uid"))
            .as(name(object))
            .containsExactly(controlPlane.at("/metadata/uid"));
      }
    }
    assertThat(stack.ledger().history(cluster.name(), "instance")).hasSize(3);
  }

  private static ObjectNode first(Bundle bundle, String kind) {
    return bundle.objects().stream()
        .filter(object -> kind(object).equals(kind))
        .findFirst()
        .orElseThrow();
  }
}
