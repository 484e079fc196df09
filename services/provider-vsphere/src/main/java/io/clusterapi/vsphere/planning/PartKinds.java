package io.clusterapi.vsphere.planning;

/** The kinds of parts on vSphere, and the keys of those parts that an owner has once. */
public final class PartKinds {
  public static final String VCENTER = "vsphere/vcenter";
  public static final String ZONE = "vsphere/deployment-zone";
  public static final String MACHINE = "vsphere/virtual-machine";
  public static final String DATA_REMOVAL = "vsphere/bootstrap-data-removal";

  public static final String KEY_VCENTER = "vcenter";
  public static final String KEY_MACHINE = "virtual-machine";
  public static final String KEY_DATA_REMOVAL = "bootstrap-data-removal";

  /** Attribute of a vCenter: its latest identity. The part's identifier keeps the first. */
  public static final String VCENTER_UUID = "instanceUuid";

  /** Attribute of a virtual machine: "true" if its zone belongs to another vCenter. */
  public static final String ON_ANOTHER_VCENTER = "onAnotherVCenter";

  private PartKinds() {}
}
