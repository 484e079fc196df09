/** Finds out why a host has not joined its cluster, from its console or boot log. */
package io.clusterapi.provider.boot;
