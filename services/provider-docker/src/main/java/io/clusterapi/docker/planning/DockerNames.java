package io.clusterapi.docker.planning;

import io.clusterapi.planning.ChildNames;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Names on an engine. It has no namespaces, so each name ends in a hash of the owner's UID. */
public final class DockerNames {
  private static final int SUFFIX = 6;

  /** Leaves room for the suffix and for {@code -lb} in a label of DNS. */
  private static final int LONGEST_HEAD = ChildNames.MAX_LENGTH - SUFFIX - 4;

  private DockerNames() {}

  /** The name of a cluster's network, or of a machine's container and volume. */
  public static String of(HasMetadata owner) {
    return name(owner, SUFFIX, "docker");
  }

  /** The name of an instance's container, volume and Node. */
  static String ofInstance(HasMetadata pool, int number) {
    return name(pool, SUFFIX + 2, "instance-" + number);
  }

  private static String name(HasMetadata owner, int suffix, String salt) {
    String name = owner.getMetadata().getName().replace('.', '-');
    return name.substring(0, Math.min(name.length(), LONGEST_HEAD))
        + "-"
        + ChildNames.suffix(suffix, owner.getMetadata().getUid(), salt);
  }

  /** The machine's own name if that is a plain host name, else the name of its container. */
  public static String hostname(HasMetadata machine) {
    String name = machine.getMetadata().getName();
    return name.length() <= ChildNames.MAX_LENGTH && !name.contains(".") ? name : of(machine);
  }

  /** With four slashes, as upstream writes it. */
  public static String providerId(HasMetadata machine) {
    return providerId(of(machine));
  }

  static String providerId(String container) {
    return "docker:////" + container;
  }
}
