package io.clusterapi.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.ProgressStatus;
import io.clusterapi.model.schema.FieldValidation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OperationKindsTest {
  static Stream<Kind> kinds() {
    return Kinds.all().stream().filter(kind -> kind.group().equals(Groups.OPERATIONS));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aKindIsSharedUnlessItNamesACluster(Kind kind) {
    ObjectNode object = object(kind);

    Schemas.of(kind).prune(object);
    assertThat(OperationKinds.isShared(kind.kind()))
        .isNotEqualTo(object.path("spec").has("clusterName"));
  }

  @Test
  void aNewObjectHasItsClustersLabelAndIsNotObservedUntilItsProgressIsWritten() {
    Kind kind = Kinds.of(EtcdSnapshot.class);
    ObjectNode stored =
        Admission.admit(kind, object(kind), Optional.empty(), FieldValidation.STRICT).object();
    EtcdSnapshot snapshot = Mapper.fromTree(stored, EtcdSnapshot.class);
    ProgressStatus status = snapshot.getStatus();
    assertThat(snapshot.getMetadata().getLabels()).containsEntry(Groups.CLUSTER_NAME_LABEL, "web");
    assertThat(status.observedGeneration).isEqualTo(-1);
    assertThat(Progress.of(status).state()).isEqualTo(Progress.RECONCILING);

    for (Progress progress :
        List.of(
            Progress.reconciling("Taking", "a"),
            Progress.stalled("Failed", "b"),
            Progress.ready("Verified", "c"))) {
      progress.writeTo(status, snapshot, Instant.EPOCH);

      assertThat(Progress.of(status)).isEqualTo(progress);
      assertThat(status.observedGeneration).isEqualTo(3);
      assertThat(status.conditions)
          .extracting("status")
          .containsExactlyInAnyOrder("True", "False", "False");
      assertThat(Conditions.message(status.conditions, Progress.READY))
          .isEqualTo(progress.message());
    }
  }

  private static ObjectNode object(Kind kind) {
    ObjectNode object = Mapper.json().createObjectNode();
    object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
    object.putObject("metadata").put("name", "one").put("namespace", "team").put("generation", 3);
    object.putObject("spec").put("clusterName", "web").put("storeName", "main");
    return object;
  }
}
