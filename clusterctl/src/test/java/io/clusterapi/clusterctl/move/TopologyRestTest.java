package io.clusterapi.clusterctl.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.topology.proposal.PlannedCluster;
import io.clusterapi.topology.proposal.Proposal;
import io.clusterapi.topology.proposal.StoredObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TopologyRestTest {
  private final MovingObjects objects = new MovingObjects(List.of());

  /** A class and its cluster's objects, whose names do not follow from the Cluster's UID. */
  @BeforeEach
  void applyTheClass() throws IOException {
    List<ObjectNode> manifests =
        Manifests.read(Files.readString(Path.of("../examples/aws-topology.yaml")), Limits.DEFAULT)
            .stream()
            .map(ManifestObject::tree)
            .toList();
    for (ObjectNode manifest : manifests) {
      ObjectNode stored = Conversion.toStorage(manifest);
      stored.withObject("/metadata").put("namespace", "default");
      objects.add(
          Admission.admit(
                  Imported.typeOf(stored).orElseThrow(),
                  stored,
                  Optional.empty(),
                  FieldValidation.STRICT)
              .object());
    }
    Proposal proposal = new Proposal(StoredObjects.NONE, manifests, "default");
    PlannedCluster planned = proposal.plan(proposal.affected().getFirst());
    planned.after(StoredObjects.NONE).forEach(objects::add);
    ObjectNode cluster = Mapper.toTree(planned.cluster());
    cluster.withObject("/metadata").put("uid", "the-uid-in-upstream");
    objects.add(cluster);
  }

  @Test
  void aClusterThatIsAsItsClassSaysMayMove() {
    objects
        .ofKind("KubeadmControlPlane")
        .getFirst()
        .withObject("/spec/kubeadmConfigSpec")
        .put("format", "cloud-config");

    TopologyRest.check(objects);

    assertThat(objects.problems()).isEmpty();
  }

  /** Upstream 1.15 leaves the annotation cloned-from-name empty for such a template. */
  @Test
  void aClusterOfAClassWithInlineTemplatesMayMove() {
    ObjectNode spec = objects.ofKind("ClusterClass").getFirst().withObject("/spec");
    inline(spec, "/infrastructure").put("infrastructureCluster", true);
    inline(spec, "/controlPlane").put("controlPlane", true);
    inline(spec, "/controlPlane/machineInfrastructure").put("controlPlane", true);
    for (String place : List.of("bootstrap", "infrastructure")) {
      inline(spec, "/workers/machineDeployments/0/" + place)
          .withArray("/machineDeploymentClass/names")
          .add(spec.at("/workers/machineDeployments/0/class"));
    }
    String clonedFrom = "cluster.x-k8s.io/cloned-from-name";
    objects.all().stream()
        .filter(object -> !MovingObjects.annotation(object, clonedFrom).isEmpty())
        .forEach(object -> MovingObjects.annotate(object, clonedFrom, ""));

    TopologyRest.check(objects);

    assertThat(objects.problems()).isEmpty();
  }

  /** Turns a template object into the first patch, and returns that patch's matchResources. */
  private ObjectNode inline(ObjectNode spec, String place) {
    ObjectNode holder = (ObjectNode) spec.at(place);
    ObjectNode reference = (ObjectNode) holder.remove("templateRef");
    ObjectNode template =
        objects
            .find(reference.path("kind").asText(), "default", reference.remove("name").asText())
            .orElseThrow();
    objects.remove(template);
    holder.set("template", reference);
    ArrayNode patches = spec.withArray("/patches");
    ObjectNode definition =
        patches
            .insertObject(0)
            .put("name", "inline-" + patches.size())
            .putArray("definitions")
            .addObject();
    definition
        .putArray("jsonPatches")
        .addObject()
        .put("op", "add")
        .put("path", "/spec/template")
        .set("value", template.at("/spec/template"));
    definition.set("selector", reference.deepCopy());
    return definition.withObject("/selector/matchResources");
  }

  @Test
  void aControlPlaneThatOurRenderingWouldChangeIsRefused() {
    objects
        .ofKind("KubeadmControlPlane")
        .getFirst()
        .withObject("/spec/kubeadmConfigSpec")
        .putArray("postKubeadmCommands")
        .add("true");

    TopologyRest.check(objects);

    assertThat(objects.problems())
        .singleElement()
        .asString()
        .contains("spec.kubeadmConfigSpec.postKubeadmCommands", "its Machines are replaced");
  }
}
