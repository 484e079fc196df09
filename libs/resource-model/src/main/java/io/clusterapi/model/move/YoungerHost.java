package io.clusterapi.model.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.KubeletVersions;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/**
 * A host that a backup lacks. Each service adds its findings; they are null before.
 *
 * @param template of its infrastructure machine, as {@code Kind.group/name}
 */
public record YoungerHost(
    CloudSearch.Marked marked, Node node, String template, Placement placement, Found found) {

  /** On the Machine of an adopted host, whose true template and bootstrap data are unknown. */
  public static final String ADOPTED = "capi.clusterapi.io/adopted-host";

  /**
   * The Node that proves the host.
   *
   * @param owner the name of its Machine's controller; empty if the Node does not tell it
   */
  public record Node(
      String name,
      String providerId,
      String kubeletVersion,
      boolean controlPlane,
      boolean ready,
      String owner) {

    /** The declared version if the kubelet runs it, else the kubelet's own. */
    public String versionAs(String declared) {
      return declared == null || KubeletVersions.matches(kubeletVersion, declared)
          ? declared
          : kubeletVersion;
    }
  }

  /** The facts of its Machine that the provider needs. */
  public record Placement(
      String machineUid, String version, String failureDomain, Map<String, String> labels) {}

  /**
   * What its provider has found.
   *
   * @param parts the provider's memory of the host
   */
  public record Found(String providerId, String zone, JsonNode parts) {}

  public static YoungerHost of(CloudSearch.Marked marked) {
    return new YoungerHost(marked, null, null, null, null);
  }

  /** The name of its Machine and of that Machine's objects. */
  public String name() {
    return marked.host().machine();
  }

  /** The UID of its new object of a kind. A repeated adoption gets the same. */
  public String uidOf(String kind) {
    return UUID.nameUUIDFromBytes((kind + " " + marked.mark()).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  public YoungerHost with(Node proof) {
    return new YoungerHost(marked, proof, template, placement, found);
  }

  public YoungerHost with(Placement place) {
    return new YoungerHost(marked, node, template, place, found);
  }

  public YoungerHost with(Found inCloud) {
    return new YoungerHost(marked, node, template, placement, inCloud);
  }

  public YoungerHost withTemplate(String name) {
    return new YoungerHost(marked, node, name, placement, found);
  }
}
