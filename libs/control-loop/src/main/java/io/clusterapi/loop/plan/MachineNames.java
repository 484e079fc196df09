package io.clusterapi.loop.plan;

import io.clusterapi.model.NameTemplate;
import io.clusterapi.planning.ChildNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * Names of the Machines that an owner makes: by its user's template, else {@code <owner>-<suffix>}.
 * What upstream draws by lot is derived from the owner's UID and an ordinal, see {@link
 * ChildNames}.
 */
public final class MachineNames {
  private static final String CLUSTER = "cluster.name";
  private static final String RANDOM = "random";

  private MachineNames() {}

  /**
   * @param template {@code spec.machineNaming.template}; null or empty if there is none
   * @param kind what templates call the owner, such as {@code machineSet}
   * @param ordinal number of the Machine among all its owner ever made
   */
  public static String name(
      String template, String kind, HasMetadata owner, String cluster, String ordinal) {
    String uid = owner.getMetadata().getUid();
    String ownerName = owner.getMetadata().getName();
    if (template == null || template.isEmpty()) {
      return ChildNames.child(ownerName, uid, ordinal);
    }
    String variable = kind + ".name";
    NameTemplate parsed = NameTemplate.parse(template, Set.of(CLUSTER, variable, RANDOM));
    // Where all clusters of a namespace share the rest of the name, five characters would be the
    // same for two of thousands of Machines; and what is derived cannot be drawn again.
    boolean shared = !parsed.uses(CLUSTER) && !parsed.uses(variable);
    String suffix = ChildNames.suffix(shared ? 10 : 5, uid, ordinal);
    String name = parsed.render(Map.of(CLUSTER, cluster, variable, ownerName, RANDOM, suffix));
    return name.length() <= ChildNames.MAX_LENGTH ? name : ChildNames.child(name, uid, ordinal);
  }

  /** The next ordinal of an owner from a backup. No lost plane has counted that far. */
  public static long ordinalAfterRestore(long stored, Instant now) {
    return Math.max(stored, now.toEpochMilli());
  }
}
