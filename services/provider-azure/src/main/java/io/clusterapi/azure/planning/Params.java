package io.clusterapi.azure.planning;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/** Parameters of each kind of part. Order of components is the order of the stored JSON. */
public final class Params {
  private Params() {}

  /**
   * A resource in its wanted state.
   *
   * @param id its identifier
   * @param body its document; additions by Azure or others stay
   * @param zones of a public address, if it is new; empty for those of the region
   */
  public record Document(
      String id, ObjectNode body, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> zones) {
    public Document(String id, ObjectNode body) {
      this(id, body, List.of());
    }

    public Document {
      zones = zones == null ? List.of() : zones;
    }
  }

  /**
   * A virtual machine.
   *
   * @param body its document without custom data and key
   * @param namespace of the Secret
   * @param secret with the bootstrap data
   * @param sshKey public key; empty for a random one without private key
   */
  public record Machine(
      String id, ObjectNode body, String namespace, String secret, String sshKey) {}

  /**
   * SSH access to one machine.
   *
   * @param balancer identifier of the load balancer
   * @param frontend identifier of its address
   */
  public record SshRule(String id, String balancer, String frontend) {}

  /**
   * @param location the region
   */
  public record Zones(String location) {}

  /**
   * A virtual machine size and what the machine needs of it.
   *
   * @param zone the machine's zone; empty to let Azure choose
   * @param needs the needed capabilities, each with the field that requires it
   * @param field the user's field with the size; null for that of an AzureMachine
   */
  public record Size(
      String location,
      String size,
      String zone,
      Map<Capability, String> needs,
      @JsonInclude(JsonInclude.Include.NON_NULL) String field) {
    public Size(String location, String size, String zone, Map<Capability, String> needs) {
      this(location, size, zone, needs, null);
    }

    /** Field and size, for messages. */
    public String describe() {
      return (field == null ? "spec.vmSize" : field) + " " + size;
    }

    public Size {
      zone = zone == null ? "" : zone;
      needs = needs == null ? Map.of() : needs;
    }
  }

  /**
   * The Secret from which the bootstrap data of a template's machines reads azure.json.
   *
   * @param config the document, without the password
   * @param owner name of the Cluster
   */
  public record CloudConfig(String namespace, String name, String owner, ObjectNode config) {}
}
