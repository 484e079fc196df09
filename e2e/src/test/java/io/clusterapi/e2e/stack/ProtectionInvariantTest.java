package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.UsageMarks;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The invariant finds planted losses, and accepts explained ones. */
class ProtectionInvariantTest {
  private static final String INSTANCE = "type: instance, id: i-1, tags: {owner-uid: AWSMachine}";
  private static final String SUBNET = "type: subnet, id: s-1, tags: {owner-uid: AWSCluster}";
  private static final String CNI =
      "type: helm-object, id: u, tags: {cluster: demo}, detail: {release: system/cni}";

  private final ProtectionInvariant invariant = new ProtectionInvariant();
  private final Map<String, ObjectNode> objects = new HashMap<>();
  private Instant now = Instant.EPOCH;
  private int tick;

  @BeforeEach
  void createAProtectedCluster() {
    create("Cluster", "");
    create("AWSCluster", "");
    create("MachineDeployment", "");
    create("MachineSet", "MachineDeployment");
    create("Machine", "MachineSet");
    create("AWSMachine", "Machine");
    create("HelmReleaseProxy", "");
    change(
        "HelmReleaseProxy",
        proxy -> {
          proxy.set(
              "spec", ClassCluster.yaml("{namespace: system, releaseName: cni, chartName: a}"));
          proxy.putObject("status").put("status", "deployed");
        });
    annotate("Cluster", Protection.ANNOTATION, "true");
  }

  @Test
  void nothingExplainsALossInAnUnchangedCluster() {
    assertThat(List.of(INSTANCE, SUBNET, CNI)).noneMatch(this::isExplained);

    annotate("Cluster", Protection.ANNOTATION, "false");
    assertThat(List.of(INSTANCE, SUBNET, CNI)).allMatch(this::isExplained);
  }

  @Test
  void aReplacedMachineExplainsOnlyItsInstance() {
    delete("Machine", "AWSMachine");

    assertThat(isExplained(INSTANCE)).isTrue();
    assertThat(isExplained(SUBNET)).isFalse();
  }

  @Test
  void aDeletedInfrastructureMachineIsNoReplacement() {
    delete("AWSMachine");

    assertThat(isExplained(INSTANCE)).isFalse();
  }

  @Test
  void aDeletedGroupNeedsAPermission() {
    delete("MachineDeployment", "MachineSet", "Machine", "AWSMachine");

    assertThat(isExplained(INSTANCE)).isFalse();
  }

  @Test
  void aPermissionCoversTheMachinesOfItsGroup() {
    annotate("MachineDeployment", Protection.ALLOW_DELETION, "true");
    delete("MachineDeployment", "MachineSet", "Machine", "AWSMachine");

    assertThat(isExplained(INSTANCE)).isTrue();
  }

  @Test
  void aDeletionThatStillWaitedWhenTheProtectionCameIsNotPermitted() {
    annotate("Cluster", Protection.ANNOTATION, "false");
    annotate("AWSCluster", UsageMarks.USED_BY, "Cluster demo");
    delete("AWSCluster");
    annotate("Cluster", Protection.ANNOTATION, "true");
    change("AWSCluster", network -> network.withObject("/metadata").remove("annotations"));

    assertThat(isExplained(SUBNET)).isFalse();
  }

  @Test
  void anEditExplainsTheResourcesOfItsObject() {
    edit("AWSCluster", "bastion", "none");

    assertThat(isExplained(SUBNET)).isTrue();
    assertThat(isExplained(INSTANCE)).isFalse();
  }

  @Test
  void onlyTheSameChartOrAPermissionExplainsALossOfARelease() {
    edit("HelmReleaseProxy", "values", "fewer objects");
    assertThat(isExplained(CNI)).isTrue();

    edit("HelmReleaseProxy", "chartName", "b");
    assertThat(isExplained(CNI)).isFalse();

    annotate("HelmReleaseProxy", Protection.ALLOW_DELETION, "true");
    assertThat(isExplained(CNI)).isTrue();
  }

  private boolean isExplained(String resource) {
    now = now.plusSeconds(10);
    JsonNode entry =
        ClassCluster.yaml(
            "{%s, action: delete, tick: %d, time: '%s'}".formatted(resource, ++tick, now));
    return invariant.findViolations(List.of(entry)).isEmpty();
  }

  /** The kind is also the UID. */
  private void create(String kind, String owner) {
    ObjectNode object = Mapper.json().createObjectNode().put("kind", kind);
    ObjectNode metadata = object.putObject("metadata").put("name", "demo").put("uid", kind);
    if (!owner.isEmpty()) {
      metadata.putArray("ownerReferences").addObject().put("kind", owner).put("uid", owner);
    }
    objects.put(kind, object);
    change(kind, _ -> {});
  }

  private void annotate(String kind, String key, String value) {
    change(kind, object -> object.withObject("/metadata/annotations").put(key, value));
  }

  private void edit(String kind, String field, String value) {
    change(
        kind,
        object -> {
          object.withObject("/spec").put(field, value);
          object.withObject("/metadata").put("generation", now.getEpochSecond());
        });
  }

  private void delete(String... kinds) {
    for (String kind : kinds) {
      change(kind, object -> object.withObject("/metadata").put("deletionTimestamp", "" + now));
    }
  }

  private void change(String kind, Consumer<ObjectNode> edit) {
    now = now.plusSeconds(10);
    edit.accept(objects.get(kind));
    invariant.follow(now, objects.get(kind), "demo", true, false);
  }
}
