/** Plans changes that are not stored yet, for {@code clusterctl topology plan} and the gateway. */
package io.clusterapi.topology.proposal;
