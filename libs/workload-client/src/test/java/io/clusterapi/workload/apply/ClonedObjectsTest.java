package io.clusterapi.workload.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.workload.WorkloadApi;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.clusterapi.workload.apply.ClonedObjects.Template;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClonedObjectsTest {
  private static final String VERSION = "infrastructure.cluster.x-k8s.io/v1beta1";
  private static final Template REBOOT = new Template(VERSION, "RebootTemplate", "a", "reboot");
  private static final OwnerReference OWNER =
      new OwnerReferenceBuilder().withKind("Machine").withName("m").withUid("u").build();

  private final WorkloadApi api = new WorkloadApi();
  private final WorkloadConnection connection = api.connect();

  @BeforeEach
  void discovery() {
    api.server()
        .expect()
        .get()
        .withPath("/apis/" + VERSION)
        .andReturn(
            200,
            """
            {"kind":"APIResourceList","groupVersion":"%s","resources":[
             {"name":"reboottemplates","kind":"RebootTemplate","namespaced":true,"verbs":["get"]},
             {"name":"reboots","kind":"Reboot","namespaced":true,"verbs":["get"]}]}
            """
                .formatted(VERSION))
        .always();
  }

  @AfterEach
  void stop() {
    connection.close();
    api.close();
  }

  @Test
  void anObjectHasTheSpecOfItsTemplateAndIsMadeOnce() {
    GenericKubernetesResource template = new GenericKubernetesResource();
    template.setApiVersion(VERSION);
    template.setKind("RebootTemplate");
    template.setMetadata(new ObjectMetaBuilder().withName("reboot").build());
    template.setAdditionalProperty(
        "spec",
        Map.of(
            "template",
            Map.of("metadata", Map.of("labels", Map.of("a", "b")), "spec", Map.of("retries", 3))));
    api.direct()
        .genericKubernetesResources(VERSION, "RebootTemplate")
        .inNamespace("a")
        .resource(template)
        .create();

    connection.clonedObjects().create(REBOOT, "m", Map.of("c", "d"), OWNER);
    connection.clonedObjects().create(REBOOT, "m", Map.of("c", "d"), OWNER);

    GenericKubernetesResource made = made();
    assertThat(made.<Integer>get("spec", "retries")).isEqualTo(3);
    assertThat(made.getMetadata().getLabels())
        .containsOnly(Map.entry("a", "b"), Map.entry("c", "d"));
    assertThat(made.getMetadata().getAnnotations())
        .containsEntry(
            "cluster.x-k8s.io/cloned-from-groupkind",
            "RebootTemplate.infrastructure.cluster.x-k8s.io");
    assertThat(made.getMetadata().getOwnerReferences()).containsExactly(OWNER);

    connection.clonedObjects().delete(REBOOT, "m");
    connection.clonedObjects().delete(REBOOT, "m");
    assertThat(made()).isNull();
  }

  @Test
  void aMissingTemplateIsNamed() {
    assertThatThrownBy(() -> connection.clonedObjects().create(REBOOT, "m", Map.of(), OWNER))
        .isInstanceOfSatisfying(
            WorkloadException.class, e -> assertThat(e.problem()).isEqualTo(Problem.NOT_FOUND))
        .hasMessage("RebootTemplate a/reboot does not exist");
  }

  private GenericKubernetesResource made() {
    return api.direct()
        .genericKubernetesResources(VERSION, "Reboot")
        .inNamespace("a")
        .withName("m")
        .get();
  }
}
