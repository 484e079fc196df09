/** Waits for clusters, for commands that change them in several steps. */
package io.clusterapi.clusterctl.progress;
