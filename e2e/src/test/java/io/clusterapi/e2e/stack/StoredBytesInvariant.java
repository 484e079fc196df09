package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.serving.ModelRules;
import io.clusterapi.http.serving.Representing;
import io.clusterapi.local.LocalStack;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Reconciling;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;

/**
 * A list sends each object's stored bytes, and they are the bytes that parsing and conversion would
 * produce. An object that misses this path is still correct, but takes three times the CPU.
 */
public final class StoredBytesInvariant {
  /** Clients also get the deprecated replica counters of these kinds, which are not stored. */
  private static final Set<String> WITH_DERIVED_COUNTERS =
      Set.of("KubeadmControlPlane", "MachineDeployment", "MachinePool", "MachineSet");

  /** Secrets are stored encrypted. */
  private static final String VERSIONS =
      "select object from %%s.journal where topic = '' and object is not null"
          + " and kind <> 'Secret' and starts_with(cluster, '%s')";

  private StoredBytesInvariant() {}

  /**
   * Checks every version of every object in the services' journals.
   *
   * @param prefix of the names of the clusters whose objects are checked
   * @return the kinds that were served from their stored bytes
   */
  public static Set<String> check(LocalStack local, String prefix)
      throws SQLException, JsonProcessingException {
    ModelRules rules = new ModelRules();
    Set<String> kinds = new TreeSet<>();
    for (String text : StoredRows.inEachSchema(local, VERSIONS.formatted(prefix))) {
      ObjectNode object = (ObjectNode) Mapper.json().readTree(text);
      Kind kind =
          Kinds.findByApiVersion(object.path("apiVersion").asText(), object.path("kind").asText())
              .orElseThrow();
      String converted =
          rules.toVersion(kind, Reconciling.showIfNew(object), kind.storageVersion()).toString();
      if (Representing.isShownAsStored(kind, text)) {
        assertThat(text).isEqualTo(converted);
        kinds.add(kind.kind());
      } else if (!WITH_DERIVED_COUNTERS.contains(kind.kind())) {
        assertThat(converted)
            .as("a list parses this %s, although clients get it unchanged", kind.kind())
            .isNotEqualTo(text);
      }
    }
    return kinds;
  }
}
