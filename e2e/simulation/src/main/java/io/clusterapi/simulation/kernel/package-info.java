/**
 * Runs threads one at a time, in virtual time. The JDK's own classes call this package, so the boot
 * loader defines it, and it uses nothing but the JDK.
 */
package io.clusterapi.simulation.kernel;
