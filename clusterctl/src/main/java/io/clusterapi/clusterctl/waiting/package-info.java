/** Reads and prints what a cluster waits for. */
package io.clusterapi.clusterctl.waiting;
