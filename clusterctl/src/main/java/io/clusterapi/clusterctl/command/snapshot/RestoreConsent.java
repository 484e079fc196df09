package io.clusterapi.clusterctl.command.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** The options with which {@code snapshot restore} may change a cluster's keys. */
final class RestoreConsent {
  @Option(
      names = "--original-uid",
      paramLabel = "UID",
      description =
          "UID of the original Cluster that the snapshot was taken from, if that Cluster object was lost."
              + " The restore then recovers the original Cluster's data, certificates and keys.")
  private String originalUid;

  @Option(
      names = "--original-endpoint",
      paramLabel = "HOST:PORT",
      description =
          "API server endpoint of the original cluster that the snapshot was taken from."
              + " The restore runs only if this endpoint no longer responds."
              + " Default: the endpoint recorded in the snapshot.")
  private String originalEndpoint;

  @Option(
      names = "--allow-retired-keys",
      description =
          "Allows the restore to recreate a missing Secret from the snapshot, even if the Secret"
              + " contains an old key that a credential rotation has since retired.")
  private boolean allowRetiredKeys;

  /** Whether the snapshot is of the Cluster whose data the user asks for. */
  boolean covers(JsonNode snapshot, JsonNode cluster) {
    return originalUid == null
        ? OperationObjects.isOf(snapshot, cluster)
        : originalUid.equals(snapshot.at("/status/clusterUID").asText());
  }

  /** Says what becomes of the keys and the workers. */
  void explain(PrintWriter out) {
    if (originalUid == null) {
      out.println("  Workers keep running. Those that joined after the snapshot must be replaced.");
    } else {
      out.printf(
          "  It replaces the lost Cluster %s, and takes over its certificates and keys.%n",
          originalUid);
      out.println("  Its workers are deleted without a drain, and new ones join.");
    }
    if (allowRetiredKeys) {
      out.println(
          "  If a Secret with keys is lost, it is restored from the snapshot, so retired"
              + " credentials may work again.");
    }
  }

  /** Whether a restore's spec has all these options. */
  boolean isIn(JsonNode spec) {
    ObjectNode asked = spec.deepCopy();
    addTo(asked);
    return asked.equals(spec);
  }

  void addTo(ObjectNode spec) {
    if (originalUid != null) {
      spec.put("originalClusterUID", originalUid);
    }
    if (originalEndpoint != null) {
      spec.put("originalEndpoint", originalEndpoint);
    }
    if (allowRetiredKeys) {
      spec.put("allowRetiredKeys", true);
    }
  }
}
