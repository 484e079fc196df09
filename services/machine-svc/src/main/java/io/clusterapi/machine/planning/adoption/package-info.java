/** Plans the Machines of hosts that are younger than a backup of the plane. */
package io.clusterapi.machine.planning.adoption;
