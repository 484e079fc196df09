package io.clusterapi.maas.planning;

/** The kinds of parts on MAAS; an owner has at most one of each. */
public final class PartKinds {
  public static final String DNS_NAME = "maas/dns-name";
  public static final String MACHINE = "maas/machine";
  public static final String NODE = "maas/node";

  public static final String KEY_DNS_NAME = "dns-name";
  public static final String KEY_MACHINE = "machine";
  public static final String KEY_NODE = "node";

  /** Attribute of a machine that is being released: "true" if MAAS erases its disks first. */
  public static final String ERASING = "erasing";

  /** Attribute of such a machine: why its previous release failed, or empty text. */
  public static final String RELEASE_FAILURE = "releaseFailure";

  private PartKinds() {}
}
