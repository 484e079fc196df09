/** Decisions about control planes, their Machines and bootstrap data, as pure functions. */
package io.clusterapi.controlplane.planning;
