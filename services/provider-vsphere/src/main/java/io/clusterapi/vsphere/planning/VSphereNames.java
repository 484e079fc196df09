package io.clusterapi.vsphere.planning;

import io.clusterapi.model.NameTemplate;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Names and identifiers on vSphere, derived from values that never change. */
public final class VSphereNames {
  private static final int LONGEST_NAME = 63;

  private VSphereNames() {}

  /**
   * The instanceUuid of a new virtual machine. If the answer to the clone is lost, the provider
   * finds the machine by it, even if it was renamed or moved.
   */
  public static String instanceUuid(String uid) {
    try {
      return UUID.fromString(uid).toString();
    } catch (IllegalArgumentException _) {
      return UUID.nameUUIDFromBytes(uid.getBytes(StandardCharsets.UTF_8)).toString();
    }
  }

  /** Name of the virtual machine and, through its metadata, of the Node. */
  public static String machine(String template, String machine) {
    String name =
        template == null || template.isEmpty()
            ? machine
            : NameTemplate.parse(template, Set.of("machine.name"))
                .render(Map.of("machine.name", machine));
    return name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME);
  }

  /** The providerID that vSphere's cloud provider writes on the Node. */
  public static String providerId(String biosUuid) {
    return "vsphere://" + biosUuid;
  }
}
