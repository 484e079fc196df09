package io.clusterapi.azure.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of the part that is a scale set.
 *
 * @param capacity the size to reach. Only the end of a released instance lowers the real size.
 * @param autoscaled whether the capacity is only that of a new scale set
 * @param released the numbers of the instances to end
 * @param model null leaves the present one and adds no instance
 */
public record ScaleSet(
    String id, int capacity, boolean autoscaled, List<String> released, Model model) {
  public static final String KEY = "scale-set";

  /** The attribute with the {@link State}. */
  public static final String STATE = "state";

  /**
   * The inputs of new instances.
   *
   * @param body the scale set's document without capacity, custom data and key
   * @param revision changes with all that makes an instance outdated
   * @param secret with the bootstrap data
   * @param sshKey public key; empty for a random one without private key
   */
  public record Model(
      ObjectNode body, String revision, String version, String secret, String sshKey) {}

  /**
   * A scale set as Azure shows it.
   *
   * @param capacity its size, with the replacements that are still to start
   * @param version of Kubernetes, for new instances
   * @param image the ID of the image for new instances; null if Azure chooses
   * @param booted the IDs of the instances' images; null in what release 0.7 has stored
   */
  public record State(
      int capacity,
      String provisioningState,
      String version,
      List<String> zones,
      List<Member> members,
      String image,
      List<String> booted) {
    /** Empty until the scale set has been observed. */
    public static Optional<State> of(Parts parts) {
      return parts.part(KEY).flatMap(part -> read(part.attribute(STATE), State.class));
    }
  }

  /**
   * An instance.
   *
   * @param power its power state, such as {@code running}; empty if it has none yet
   * @param failure why its last operation failed; empty if it did not
   */
  public record Member(
      String number,
      String hostname,
      String zone,
      String provisioningState,
      String power,
      String failure,
      String version,
      boolean outdated) {
    /** An instance also runs after a failed change, such as a volume that was not attached. */
    public boolean runs() {
      return power.equals("running") && !provisioningState.equals("Creating");
    }

    public boolean leaves() {
      return provisioningState.equals("Deleting");
    }
  }

  /** Empty if the text is not of that type, as after an interrupted operation. */
  public static <T> Optional<T> read(String json, Class<T> type) {
    try {
      return Optional.of(Mapper.json().readValue(json, type));
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }
}
