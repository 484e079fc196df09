/** Gives the addresses of in-cluster pools to claims (ADR 0044). Pure planning code. */
package io.clusterapi.vsphere.planning.ipam;
