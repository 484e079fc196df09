/** Judges and plans the adoption of hosts that are younger than a backup of the plane. */
package io.clusterapi.controlplane.planning.adoption;
