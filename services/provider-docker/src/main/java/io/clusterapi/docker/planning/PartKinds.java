package io.clusterapi.docker.planning;

/** The kinds of parts. An owner has at most one of each, so the kind is also the part's key. */
public final class PartKinds {
  public static final String NETWORK = "network";
  public static final String LOAD_BALANCER = "load-balancer";
  public static final String VOLUME = "volume";
  public static final String CONTAINER = "container";

  /** The start of a container with its bootstrap data; ready when kubeadm has succeeded. */
  public static final String BOOT = "boot";

  /** The providerID of the machine's Node. */
  public static final String NODE = "node";

  /** Attribute of a network: its address range. */
  public static final String SUBNET = "subnet";

  /** Attribute of a container or a load balancer: its address. */
  public static final String ADDRESS = "address";

  /** Attribute of a load balancer: the addresses behind it, separated by commas. */
  public static final String SERVERS = "servers";

  private PartKinds() {}
}
