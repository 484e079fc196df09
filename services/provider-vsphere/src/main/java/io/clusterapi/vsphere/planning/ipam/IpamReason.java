package io.clusterapi.vsphere.planning.ipam;

import io.clusterapi.planning.Reason;

/** Why claims and addresses change. */
public enum IpamReason implements Reason {
  AddressClaimed,
  AddressAllocated,
  AddressReleased
}
