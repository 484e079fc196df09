/** Reads a cluster's history from the API, and prints its timeline. */
package io.clusterapi.clusterctl.history;
