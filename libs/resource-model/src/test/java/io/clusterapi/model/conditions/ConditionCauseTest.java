package io.clusterapi.model.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.ConditionCause.Code;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.schema.UnknownFields;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConditionCauseTest {
  private static final String TYPE = "Available";

  @ParameterizedTest
  @EnumSource(Code.class)
  void aCauseIsStoredAndReadWhateverTheMessageSays(Code code) {
    ConditionCause cause = new ConditionCause(code, "x", "Reworded");
    ObjectNode stored = store(cause.addTo(condition("* Reworded\n* More")));

    assertThat(ConditionCause.findAll(stored, code)).containsExactly(cause);
    assertThat(
            ConditionCause.find(
                Mapper.fromTree(stored, Cluster.class).getStatus().conditions, TYPE, code))
        .contains(cause);
    assertThat(ConditionCause.findAll(store(condition("Reworded")), code)).isEmpty();
  }

  @Test
  void aPlannerThatRewritesAConditionDropsItsCause() {
    ObjectNode stored = store(ConditionCause.of(Code.Downgrade).addTo(condition("Old")));
    JsonNode next = store(condition("New"));

    UnknownFields.keep(stored, () -> Mapper.toTree(Mapper.fromTree(stored, Cluster.class)), next);

    assertThat(next.findValues(ConditionCause.FIELD)).isEmpty();
  }

  private static Condition condition(String message) {
    return Conditions.of(TYPE, false, "NotAvailable", message);
  }

  private static ObjectNode store(Condition condition) {
    Cluster cluster = new Cluster();
    cluster.setStatus(new ClusterStatus());
    cluster.getStatus().conditions = Conditions.set(List.of(), condition, 1L, Instant.EPOCH);
    return Mapper.toTree(cluster);
  }
}
