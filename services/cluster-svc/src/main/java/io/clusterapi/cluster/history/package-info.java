/** The rules of a cluster's history: entries, their causes, moments and retention. Pure. */
package io.clusterapi.cluster.history;
