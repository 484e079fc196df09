package io.clusterapi.azure.planning;

/** The keys of parts, and the kinds of those parts that are no resources of Resource Manager. */
public final class PartKeys {
  /** Zones of the region. */
  public static final String ZONES = "azure/zones";

  /** The Secret with azure.json. */
  public static final String CONFIG = "azure/cloud-config";

  /** Size of a virtual machine. */
  public static final String SIZE = "azure/size";

  /** Attribute of a size: whether network interfaces can be accelerated. */
  public static final String ACCELERATED = "acceleratedNetworking";

  /** Attribute of a network or a subnet: its address ranges, with commas between them. */
  public static final String RANGES = "ranges";

  /** Attribute of a size: the most fault domains of an availability set in its region. */
  public static final String FAULT_DOMAINS = "faultDomains";

  /** Name of a load balancer's rule for the API server. */
  public static final String API_RULE = "LBRuleHTTPS";

  public static final String KEY_ZONES = "zones";
  public static final String KEY_GROUP = "resource-group";
  public static final String KEY_NETWORK_GROUP = "network-resource-group";
  public static final String KEY_NETWORK = "virtual-network";
  public static final String KEY_API_ADDRESS = "address-apiserver";
  public static final String KEY_API_BALANCER = "load-balancer-apiserver";

  public static final String KEY_INTERNAL_BALANCER = "load-balancer-apiserver-internal";
  public static final String KEY_NODE_BALANCER = "load-balancer-node-outbound";
  public static final String KEY_CONTROL_PLANE_BALANCER = "load-balancer-control-plane-outbound";
  public static final String KEY_BASTION = "bastion";
  public static final String KEY_DNS_ZONE = "private-dns-zone";
  public static final String KEY_DNS_RECORD = "private-dns-record";
  public static final String KEY_SIZE = "size";
  public static final String KEY_ADDRESS = "public-address";
  public static final String KEY_SSH_RULE = "ssh-rule";
  public static final String KEY_AVAILABILITY_SET = "availability-set";
  public static final String KEY_MACHINE = "virtual-machine";

  private PartKeys() {}

  public static String subnet(String name) {
    return "subnet-" + name;
  }

  public static String securityGroup(String name) {
    return "security-group-" + name;
  }

  public static String routeTable(String name) {
    return "route-table-" + name;
  }

  public static String nat(String name) {
    return "nat-gateway-" + name;
  }

  public static String address(String name) {
    return "address-" + name;
  }

  public static String nic(int index) {
    return "network-interface-" + index;
  }

  public static String config(String template) {
    return "cloud-config-" + template;
  }

  public static String dnsLink(String network) {
    return "private-dns-link-" + network;
  }

  public static String peering(String name) {
    return "peering-" + name;
  }

  /** Attribute of a load balancer whose {@link #API_RULE} has had this port. A drift leaves it. */
  public static String listensAt(int port) {
    return "listensAt" + port;
  }
}
